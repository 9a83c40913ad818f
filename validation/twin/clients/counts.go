// Counts what the nodes of this process experience, and prints it as one tick event per period.

package main

import (
	"context"
	"net/url"
	"sync"
	"sync/atomic"
	"time"

	"k8s.io/client-go/tools/metrics"
)

const tickPeriod = 500 * time.Millisecond

type tick struct {
	Kind string `json:"kind"`
	// Counts has the responses by method and code, and other events by name.
	Counts       map[string]int `json:"counts"`
	LeaseSeconds []float32      `json:"leaseSeconds"`
	Watches      int64          `json:"watches"`
}

func newTick() tick {
	return tick{Kind: "tick", Counts: map[string]int{}, LeaseSeconds: []float32{}}
}

var (
	current     = newTick()
	currentLock sync.Mutex
	openWatches atomic.Int64
)

func count(what string) {
	currentLock.Lock()
	defer currentLock.Unlock()
	current.Counts[what]++
}

// clientMetrics receives client-go's rest_client_* metrics.
type clientMetrics struct{}

func (clientMetrics) Increment(_ context.Context, code, method, _ string) {
	count(method + " " + code)
}

// Observe keeps the latencies of Lease renewals, which are a node's only PUT.
func (clientMetrics) Observe(_ context.Context, method string, _ url.URL, took time.Duration) {
	if method != "PUT" {
		return
	}
	currentLock.Lock()
	defer currentLock.Unlock()
	current.LeaseSeconds = append(current.LeaseSeconds, float32(took.Seconds()))
}

func startCounting() {
	hooks := clientMetrics{}
	metrics.Register(metrics.RegisterOpts{RequestResult: hooks, RequestLatency: hooks})
	go func() {
		for range time.Tick(tickPeriod) {
			currentLock.Lock()
			ended := current
			current = newTick()
			currentLock.Unlock()
			ended.Watches = openWatches.Load()
			printEvent(ended)
		}
	}()
}
