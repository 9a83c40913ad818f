package main

import (
	"context"
	"fmt"
	"math/rand"
	"sort"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const keys = 2000

// A load is a closed loop of `clients` clients, or an open loop of `rate` requests per second.
type load struct {
	op      string
	clients int
	rate    float64
	bytes   int
}

type sample struct {
	put   bool
	began time.Time
	took  time.Duration
}

func key(n int) string { return fmt.Sprintf("/measure/key%05d", n) }

func value(bytes int) string {
	b := make([]byte, bytes)
	rand.Read(b)
	return string(b)
}

// preload writes every key once, many at a time.
func preload(client *clientv3.Client, bytes int) {
	var all sync.WaitGroup
	for worker := range 100 {
		all.Add(1)
		go func() {
			defer all.Done()
			for k := worker; k < keys; k += 100 {
				_, err := client.Put(context.Background(), key(k), value(bytes))
				must(err)
			}
		}()
	}
	all.Wait()
}

// ask sends one request and measures its latency from the planned send time.
func (l load) ask(client *clientv3.Client, text string, planned time.Time) sample {
	ctx := context.Background()
	put := l.op == "put" || l.op == "mix50" && rand.Intn(2) == 0
	var err error
	switch {
	case put:
		_, err = client.Put(ctx, key(rand.Intn(keys)), text)
	case l.op == "gets":
		_, err = client.Get(ctx, key(0), clientv3.WithSerializable())
	case l.op == "getl":
		_, err = client.Get(ctx, key(0))
	default:
		_, err = client.Get(ctx, key(rand.Intn(keys)))
	}
	must(err)
	return sample{put, planned, time.Since(planned)}
}

// run sends requests until `end` and returns their latency samples.
func (l load) run(client *clientv3.Client, end time.Time) []sample {
	var all sync.WaitGroup
	var lock sync.Mutex
	samples := []sample{}
	for range l.clients {
		all.Add(1)
		go func() {
			defer all.Done()
			text := value(l.bytes)
			own := []sample{}
			for now := time.Now(); now.Before(end); now = time.Now() {
				own = append(own, l.ask(client, text, now))
			}
			lock.Lock()
			samples = append(samples, own...)
			lock.Unlock()
		}()
	}
	if l.rate > 0 {
		text := value(l.bytes)
		for due := time.Now(); due.Before(end); {
			due = due.Add(time.Duration(rand.ExpFloat64() / l.rate * 1e9))
			time.Sleep(time.Until(due))
			all.Add(1)
			go func(due time.Time) {
				defer all.Done()
				one := l.ask(client, text, due)
				lock.Lock()
				samples = append(samples, one)
				lock.Unlock()
			}(due)
		}
	}
	all.Wait()
	return samples
}

type latencies []float64

// between returns the sorted latencies, in ms, of the requests that completed in a window.
func between(samples []sample, from, to time.Time, wanted func(sample) bool) latencies {
	found := latencies{}
	for _, s := range samples {
		answered := s.began.Add(s.took)
		if wanted(s) && answered.After(from) && !answered.After(to) {
			found = append(found, float64(s.took)/1e6)
		}
	}
	sort.Float64s(found)
	return found
}

func (l latencies) quantile(p float64) float64 {
	return l[min(len(l)-1, int(p*float64(len(l))))]
}

func (l latencies) mean() float64 {
	sum := 0.0
	for _, ms := range l {
		sum += ms
	}
	return sum / float64(len(l))
}
