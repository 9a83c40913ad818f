// The client of loads.ts. The model's client costs are those of clientv3, so this part is in Go.
// Prints a line at each edge of the window, and then "put MS" or "get MS" for each request in it.
package main

import (
	"context"
	"flag"
	"fmt"
	"math/rand"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

var (
	op      = flag.String("op", "put", "put, getl, gets or mix50")
	clients = flag.Int("clients", 1, "closed-loop clients")
	rate    = flag.Float64("rate", 0, "Poisson arrivals per second")
	size    = flag.Int("bytes", 256, "bytes of a value")
	warmup  = flag.Duration("warmup", 0, "time that is not measured")
	window  = flag.Duration("window", 0, "time that is measured")
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// key returns one of the keys that loads.ts has preloaded.
func key(among int) string { return fmt.Sprintf("#%016d", rand.Intn(among)) }

func main() {
	flag.Parse()
	client := must(clientv3.NewFromURL(flag.Arg(0)))
	ctx, value, from := context.Background(), string(make([]byte, *size)), time.Now().Add(*warmup)
	var lock sync.Mutex
	var samples []byte
	ask := func(planned time.Time) {
		kind := "get"
		switch {
		case *op == "put" || *op == "mix50" && rand.Intn(2) == 0:
			kind = "put"
			must(client.Put(ctx, key(2000), value))
		case *op == "gets":
			must(client.Get(ctx, key(1), clientv3.WithSerializable()))
		case *op == "getl":
			must(client.Get(ctx, key(1)))
		default:
			must(client.Get(ctx, key(2000)))
		}
		if now := time.Now(); now.After(from) {
			lock.Lock()
			samples = fmt.Appendln(samples, kind, now.Sub(planned).Seconds()*1000)
			lock.Unlock()
		}
	}
	for range *clients {
		go func() {
			for {
				ask(time.Now())
			}
		}()
	}
	go func() {
		for due := time.Now(); *rate > 0; {
			due = due.Add(time.Duration(rand.ExpFloat64() / *rate * 1e9))
			time.Sleep(time.Until(due))
			go ask(due)
		}
	}()
	time.Sleep(time.Until(from))
	fmt.Println("start")
	time.Sleep(*window)
	lock.Lock()
	fmt.Println("end")
	fmt.Scanln() // The caller reads the CPU time of this process first.
	fmt.Print(string(samples))
}
