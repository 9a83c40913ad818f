// Runs an agent: informers, and optionally a leader election.

package main

import (
	"context"
	"fmt"
	"math/rand"
	"net"
	"time"

	core "k8s.io/api/core/v1"
	discovery "k8s.io/api/discovery/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/leaderelection"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"k8s.io/client-go/util/connrotation"
)

type agent struct {
	Name     string
	Lists    []string
	Election *struct{ LeaseDurationNs, RenewDeadlineNs, RetryPeriodNs time.Duration }
}

var kinds = map[string]runtime.Object{
	"configmaps":     &core.ConfigMap{},
	"endpointslices": &discovery.EndpointSlice{},
	"nodes":          &core.Node{},
	"pods":           &core.Pod{},
	"secrets":        &core.Secret{},
	"services":       &core.Service{},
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
	api := adminProcess(direct).client(0).DiscoveryV1().RESTClient()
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

// run starts the agent again after each lost lease, with a container's back-off.
func (a agent) run() {
	dial := direct
	if plan.UsesService {
		dial = viaService()
	}
	time.Sleep(within(2 * time.Second))
	report("ready", a.Name, 0, nil)
	for backoff := time.Duration(0); ; backoff = max(2*backoff, 10*time.Second) {
		dialer := connrotation.NewDialer(dial)
		a.live(adminProcess(dialer.DialContext))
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
