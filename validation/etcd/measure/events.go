package main

import (
	"context"
	"encoding/csv"
	"fmt"
	"math/rand"
	"os"
	"path/filepath"
	"sort"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

var eventColumns = strings.Fields(`experiment version members heartbeat_ms election_ms fsync_ms
	rtt_ms rep action param outage_ms gap_ms elections_won leader_moved answered value unit`)

const (
	probeEvery = 20 * time.Millisecond
	gapMin     = 40 * time.Millisecond
	slowFor    = 60 * time.Second
)

// An event is a fault to inject. `ms` is the length of a pause, or the fsync delay.
type event struct {
	verb string
	ms   float64
}

func eventsOf(list string) []event {
	all := []event{}
	for _, word := range strings.Split(list, ",") {
		verb, ms, _ := strings.Cut(word, ":")
		e := event{verb: verb}
		if verb != "kill" {
			e.ms = numbers(ms)[0]
		}
		all = append(all, e)
	}
	return all
}

// A prober sends a put to every member every 20 ms, without waiting for responses.
type prober struct {
	clients []*clientv3.Client
	stop    context.CancelFunc
	lock    sync.Mutex
	acks    []time.Time
}

func (c *cluster) probe() *prober {
	ctx, stop := context.WithCancel(context.Background())
	p := &prober{stop: stop}
	for i := range c.members {
		p.clients = append(p.clients, connect(i))
	}
	text := value(*size)
	go func() {
		for tick := time.NewTicker(probeEvery); ctx.Err() == nil; <-tick.C {
			for _, client := range p.clients {
				go func() {
					if _, err := client.Put(ctx, key(rand.Intn(keys)), text); err == nil {
						p.lock.Lock()
						p.acks = append(p.acks, time.Now())
						p.lock.Unlock()
					}
				}()
			}
		}
	}()
	return p
}

func (p *prober) close() {
	p.stop()
	for _, client := range p.clients {
		client.Close()
	}
}

// longestGap returns the longest gap between successful puts that ends after `from`, and its end.
func (p *prober) longestGap(from time.Time) (gap time.Duration, end time.Time) {
	p.lock.Lock()
	defer p.lock.Unlock()
	sort.Slice(p.acks, func(i, j int) bool { return p.acks[i].Before(p.acks[j]) })
	for i := 1; i < len(p.acks); i++ {
		if length := p.acks[i].Sub(p.acks[i-1]); p.acks[i].After(from) && length > gap {
			gap, end = length, p.acks[i]
		}
	}
	return gap, end
}

// calm waits until puts have succeeded without a gap for 1.5 s.
func (p *prober) calm() {
	for since := time.Now(); time.Since(since) < 1500*time.Millisecond; time.Sleep(probeEvery) {
		p.lock.Lock()
		if time.Since(p.acks[len(p.acks)-1]) > 2*gapMin {
			since = time.Now()
		}
		p.lock.Unlock()
	}
}

// answeredFrom counts the puts that succeeded after `from`.
func (p *prober) answeredFrom(from time.Time) int {
	p.lock.Lock()
	defer p.lock.Unlock()
	count := 0
	for _, at := range p.acks {
		if at.After(from) {
			count++
		}
	}
	return count
}

// leading returns the index of the leader, or -1.
func (p *prober) leading() int {
	for i, client := range p.clients {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		status, err := client.Status(ctx, address(i, 0))
		cancel()
		if err == nil && status.Leader == status.Header.MemberId {
			return i
		}
	}
	return -1
}

// measureEvents injects each fault `reps` times into one cluster.
func measureEvents(etcd string, s setting, events []event, out *csv.Writer) {
	c := start(etcd, s)
	defer c.stop()
	preload(c.client, *size)
	for rep := 1; rep <= *reps; rep++ {
		for _, e := range events {
			row := c.happen(e)
			row["rep"] = strconv.Itoa(rep)
			write(out, eventColumns, row)
		}
	}
}

// happen injects a fault at a random time, and returns the prober's results as a CSV row.
func (c *cluster) happen(e event) map[string]string {
	p := c.probe()
	defer p.close()
	leader := (p.leading() + 1) % len(c.members)
	c.lead(leader) // Start a new term: Raft randomizes election timeouts once per term.
	witness := (leader + 1) % len(c.members)
	changes := metricsOf(witness)[leaderChanges]
	time.Sleep(time.Second + time.Duration(rand.Int63n(int64(time.Second))))

	began := time.Now()
	row := c.act(e, leader)
	if e.verb == "kill" || e.verb == "pause" {
		p.calm()
	}
	row["gap_ms"] = "0"
	gap, gapEnd := p.longestGap(began)
	if gap > gapMin {
		row["gap_ms"] = number(inMs(gap))
		row["outage_ms"] = number(inMs(gapEnd.Sub(began)))
	}
	won := metricsOf(witness)[leaderChanges] - changes
	row["elections_won"] = number(won)
	row["leader_moved"] = strconv.Itoa(min(1, int(won)))
	row["answered"] = strconv.Itoa(p.answeredFrom(began))
	c.undoFault(e, leader)

	row["version"], row["members"] = c.version, strconv.Itoa(len(c.members))
	row["fsync_ms"], row["rtt_ms"] = number(c.leader), number(c.rtt)
	row["heartbeat_ms"] = etcdFlag("heartbeat-interval", "100")
	row["election_ms"] = etcdFlag("election-timeout", "1000")
	return row
}

// act injects a fault and waits for its duration.
func (c *cluster) act(e event, leader int) map[string]string {
	began := time.Now()
	switch e.verb {
	case "kill":
		must(syscall.Kill(c.etcdOf(leader), syscall.SIGKILL))
		return map[string]string{"experiment": "e_kill", "action": "SIGKILL leader"}
	case "pause":
		etcd := c.etcdOf(leader)
		must(syscall.Kill(etcd, syscall.SIGSTOP))
		time.Sleep(ms(e.ms))
		must(syscall.Kill(etcd, syscall.SIGCONT))
		paused := number(inMs(time.Since(began)))
		return map[string]string{"experiment": "e_pause", "action": "SIGSTOP leader", "param": paused}
	case "slow", "slowall":
		whose := "leader"
		if e.verb == "slowall" {
			whose = "all"
		}
		for i, member := range c.members {
			if i == leader || whose == "all" {
				fmt.Fprintln(member.syncs, ms(e.ms))
			}
		}
		time.Sleep(slowFor)
		return map[string]string{
			"experiment": "f_storm", "action": fmt.Sprintf("fsync %g ms on %s", e.ms, whose),
			"param": number(e.ms), "value": number(slowFor.Seconds()), "unit": "s observed",
		}
	}
	panic("unknown event " + e.verb)
}

// undoFault restarts a killed member and restores the normal fsync delays.
func (c *cluster) undoFault(e event, leader int) {
	if e.verb == "kill" {
		c.kill(leader)
		c.boot(leader)
		time.Sleep(2 * time.Second)
	}
	for i, member := range c.members {
		fmt.Fprintln(member.syncs, c.sync(i))
	}
}

// etcdFlag returns the value of an etcd flag, or `usual` if it is not set.
func etcdFlag(name, usual string) string {
	for _, word := range strings.Fields(*etcdFlags) {
		if set, found := strings.CutPrefix(word, "--"+name+"="); found {
			return set
		}
	}
	return usual
}

func inMs(d time.Duration) float64 { return d.Seconds() * 1000 }

const leaderChanges = "etcd_server_leader_changes_seen_total"

// etcdOf returns the PID of the etcd that a member's injector started.
func (c *cluster) etcdOf(i int) int {
	threads, err := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/children", c.members[i].Process.Pid))
	must(err)
	for _, thread := range threads {
		text, _ := os.ReadFile(thread)
		if pid, err := strconv.Atoi(strings.TrimSpace(string(text))); err == nil {
			return pid
		}
	}
	panic("etcd is not running")
}
