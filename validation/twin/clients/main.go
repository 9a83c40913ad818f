// Command clients runs client-go clients for the twin rig: loads, agents and imitated nodes. Its
// argument is a plan in JSON. It prints one event per line, and starts its loads when it reads a
// line. See ../processes/clients.ts.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand"
	"os"
	"time"

	"github.com/go-logr/logr"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/klog/v2"
)

var plan struct {
	// Server is the API's URL, and Certificate the file of its certificate authority (CA).
	Server, Certificate string
	// Key is the file of the CA's key. With it, a client without a token gets a certificate.
	Key string
	// Token is that of the loads and agents. All kube-proxies share ProxyToken.
	Token, ProxyToken string
	// Credentials makes the program write a CA and certificates for these subjects, and exit.
	Credentials []subject
	UsesService bool
	Loads       []load
	Agents      []agent
	Nodes       []node
}

var forever = context.Background()

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// within returns a uniformly distributed part of a period.
func within(period time.Duration) time.Duration {
	return time.Duration(rand.Int63n(int64(period)))
}

func printEvent(event any) {
	fmt.Println(string(must(json.Marshal(event))))
}

func report(kind, name string, call int, err error) {
	event := map[string]any{"kind": kind, "name": name, "call": call}
	if err != nil {
		event["error"] = err.Error()
	}
	printEvent(event)
}

func main() {
	if err := json.Unmarshal([]byte(os.Args[1]), &plan); err != nil {
		panic(err)
	}
	if len(plan.Credentials) > 0 {
		writeCredentials(plan.Credentials)
		return
	}
	if len(plan.Nodes) > 0 {
		klog.SetLogger(logr.Discard())
		// The default handlers would limit all nodes together to 1,000 errors per second.
		utilruntime.ErrorHandlers = nil
		startCounting()
		startNodes(plan.Nodes)
	}
	for _, one := range plan.Agents {
		go one.run()
	}
	fmt.Scanln()
	for _, one := range plan.Loads {
		go one.run()
	}
	<-time.After(24 * time.Hour)
}
