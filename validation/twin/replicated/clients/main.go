// Command clients runs the client-go clients of one network host. Its argument is a plan in JSON.
// It prints one event per line, and starts its loads when it reads a line. See ../clients.ts.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand"
	"net"
	"net/http"
	"os"
	"time"

	core "k8s.io/api/core/v1"
	discovery "k8s.io/api/discovery/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/leaderelection"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"k8s.io/client-go/util/connrotation"
	"k8s.io/component-helpers/apimachinery/lease"
	"k8s.io/utils/clock"
)

type load struct {
	Name, Method, Path, Body     string
	Clients, Calls               int
	StartNs, PeriodNs, TimeoutNs time.Duration
}

type agent struct {
	Name     string
	Lists    []string
	Election *struct{ LeaseDurationNs, RenewDeadlineNs, RetryPeriodNs time.Duration }
}

type node struct{ Name, Token string }

var plan struct {
	Server, Certificate, Token string
	UsesService                bool
	Loads                      []load
	Agents                     []agent
	Nodes                      []node
}

var kinds = map[string]runtime.Object{
	"configmaps":     &core.ConfigMap{},
	"endpointslices": &discovery.EndpointSlice{},
	"nodes":          &core.Node{},
	"pods":           &core.Pod{},
	"secrets":        &core.Secret{},
	"services":       &core.Service{},
}

var forever = context.Background()

// direct has client-go's default timers.
var direct = (&net.Dialer{Timeout: 30 * time.Second, KeepAlive: 30 * time.Second}).DialContext

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func report(kind, name string, call int, err error) {
	event := map[string]any{"kind": kind, "name": name, "call": call}
	if err != nil {
		event["error"] = err.Error()
	}
	fmt.Println(string(must(json.Marshal(event))))
}

// A process has its own connection, which its clients share.
type process struct {
	config    *rest.Config
	transport http.RoundTripper
}

func newProcess(token string, dial connrotation.DialFunc) process {
	config := &rest.Config{Host: plan.Server, BearerToken: token, QPS: -1, Dial: dial}
	config.CAFile = plan.Certificate
	config.ServerName = "127.0.0.1"
	return process{config, must(rest.TransportFor(config))}
}

func (p process) client(timeout time.Duration) *kubernetes.Clientset {
	client := &http.Client{Transport: p.transport, Timeout: timeout}
	return must(kubernetes.NewForConfigAndClient(p.config, client))
}

// inform returns when the informer has synced.
func inform(ctx context.Context, api rest.Interface, resource, selector string) cache.Store {
	source := cache.NewListWatchFromClient(api, resource, "", fields.ParseSelectorOrDie(selector))
	informer := cache.NewSharedInformer(source, kinds[resource], 0)
	go informer.RunWithContext(ctx)
	cache.WaitForCacheSync(ctx.Done(), informer.HasSynced)
	return informer.GetStore()
}

// viaService does the work of a kube-proxy for the `kubernetes` Service.
func viaService() connrotation.DialFunc {
	api := newProcess(plan.Token, direct).client(0).DiscoveryV1().RESTClient()
	store := inform(forever, api, "endpointslices", "metadata.name=kubernetes")
	return func(ctx context.Context, network, _ string) (net.Conn, error) {
		slice := store.List()[0].(*discovery.EndpointSlice)
		if len(slice.Endpoints) == 0 {
			return nil, fmt.Errorf("the Service has no endpoints")
		}
		address := slice.Endpoints[rand.Intn(len(slice.Endpoints))].Addresses[0]
		return direct(ctx, network, fmt.Sprint(address, ":", *slice.Ports[0].Port))
	}
}

func (l load) run() {
	start := time.Now().Add(l.StartNs)
	var clients []rest.Interface
	for call := range l.Calls {
		if call < l.Clients {
			client := newProcess(plan.Token, direct).client(l.TimeoutNs)
			clients = append(clients, client.CoreV1().RESTClient())
		}
		request := clients[call%l.Clients].Verb(l.Method).AbsPath(l.Path)
		if l.Body != "" {
			request.SetHeader("Content-Type", "application/json").Body([]byte(l.Body))
		}
		time.Sleep(time.Until(start.Add(time.Duration(call) * l.PeriodNs)))
		go func() {
			report("begin", l.Name, call, nil)
			report("end", l.Name, call, request.Do(forever).Error())
		}()
	}
}

// run uses the kubelet's own lease controller, with the kubelet's default timers.
func (n node) run() {
	const period, leaseSeconds = 10 * time.Second, 40
	p := newProcess(n.Token, direct)
	api := p.client(0).CoreV1().RESTClient()
	inform(forever, api, "nodes", "metadata.name="+n.Name)
	inform(forever, api, "pods", "spec.nodeName="+n.Name)
	inform(forever, api, "services", "")
	time.Sleep(time.Duration(rand.Int63n(int64(period))))
	report("ready", n.Name, 0, nil)
	onFailures := func() { utilnet.CloseIdleConnectionsFor(p.transport) }
	lease.NewController(clock.RealClock{}, p.client(period), n.Name, leaseSeconds, onFailures,
		period, n.Name, core.NamespaceNodeLease, nil).Run(forever)
}

// run starts the agent again after each lost lease, with a container's back-off.
func (a agent) run() {
	dial := direct
	if plan.UsesService {
		dial = viaService()
	}
	time.Sleep(time.Duration(rand.Int63n(int64(2 * time.Second))))
	report("ready", a.Name, 0, nil)
	for backoff := time.Duration(0); ; backoff = max(2*backoff, 10*time.Second) {
		dialer := connrotation.NewDialer(dial)
		a.live(newProcess(plan.Token, dialer.DialContext))
		report("lost", a.Name, 0, nil)
		dialer.CloseAll()
		time.Sleep(time.Second + backoff)
	}
}

func (a agent) live(p process) {
	work := func(ctx context.Context) {
		for _, resource := range a.Lists {
			inform(ctx, p.client(0).CoreV1().RESTClient(), resource, "")
		}
		<-ctx.Done()
	}
	if a.Election == nil {
		work(forever)
		return
	}
	leaderelection.RunOrDie(forever, leaderelection.LeaderElectionConfig{
		Lock: &resourcelock.LeaseLock{
			LeaseMeta:  meta.ObjectMeta{Namespace: meta.NamespaceSystem, Name: a.Name},
			Client:     p.client(max(a.Election.RenewDeadlineNs/2, time.Second)).CoordinationV1(),
			LockConfig: resourcelock.ResourceLockConfig{Identity: fmt.Sprint(rand.Int())},
		},
		LeaseDuration: a.Election.LeaseDurationNs,
		RenewDeadline: a.Election.RenewDeadlineNs,
		RetryPeriod:   a.Election.RetryPeriodNs,
		Callbacks: leaderelection.LeaderCallbacks{
			OnStartedLeading: work,
			OnStoppedLeading: func() {},
		},
	})
}

func main() {
	if err := json.Unmarshal([]byte(os.Args[1]), &plan); err != nil {
		panic(err)
	}
	for _, one := range plan.Nodes {
		go one.run()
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
