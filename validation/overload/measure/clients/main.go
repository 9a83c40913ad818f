// Runs client-go informers, writers or a leader against a kube-apiserver on loopback.
// It prints one line per event: kind, start and end in seconds, and 1 for a success.
package main

import (
	"context"
	"flag"
	"fmt"
	"math/rand"
	"net"
	"strings"
	"time"

	core "k8s.io/api/core/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	coordination "k8s.io/client-go/kubernetes/typed/coordination/v1"
	typed "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/leaderelection"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
)

var (
	role    = flag.String("role", "", "informers, leader, or a name for writers")
	port    = flag.Int("port", 0, "port of the API server on 127.0.0.1")
	ca      = flag.String("ca", "", "file with the server's certificate")
	token   = flag.String("token", "", "bearer token")
	zeroMs  = flag.Int64("zero", 0, "time 0, in Unix milliseconds")
	start   = flag.Float64("start", 0, "the clients start at this time")
	end     = flag.Float64("end", 0, "the program exits at this time")
	count   = flag.Int("count", 1, "clients, each with its own transport")
	rate    = flag.Float64("rate", 0, "updates per second of all writers")
	timeout = flag.Duration("timeout", 0, "rest.Config.Timeout")
	retries = flag.Int("retries", 0, "repeats of a failed update, each after 10 ms")
)

func now() float64         { return time.Since(time.UnixMilli(*zeroMs)).Seconds() }
func sleepUntil(t float64) { time.Sleep(time.Duration((t - now()) * 1e9)) }

func report(kind string, since float64, ok bool) {
	fmt.Printf("%s,%.3f,%.3f,%d\n", kind, since, now(), map[bool]int{true: 1}[ok])
}

// A dial function of its own keeps client-go from sharing the transport.
func config() *rest.Config {
	return &rest.Config{
		Host: fmt.Sprintf("https://127.0.0.1:%d", *port), BearerToken: *token,
		TLSClientConfig: rest.TLSClientConfig{CAFile: *ca}, QPS: -1, Timeout: *timeout,
		ContentConfig: rest.ContentConfig{ContentType: "application/vnd.kubernetes.protobuf"},
		Dial: func(ctx context.Context, network, address string) (net.Conn, error) {
			connection, err := (&net.Dialer{}).DialContext(ctx, network, address)
			report("dial", now(), err == nil)
			return connection, err
		},
	}
}

// The cache keeps only names, so that hundreds of informers fit on one machine.
func inform() {
	client := typed.NewForConfigOrDie(config()).RESTClient()
	source := cache.NewListWatchFromClient(client, "pods", "", fields.Everything())
	list := source.ListWithContextFunc
	source.ListWithContextFunc = func(ctx context.Context, o meta.ListOptions) (runtime.Object, error) {
		since := now()
		pods, err := list(ctx, o)
		report("listed", since, err == nil && pods.(*core.PodList).Continue == "")
		return pods, err
	}
	informer := cache.NewSharedInformer(source, &core.Pod{}, 0)
	informer.SetTransform(func(object any) (any, error) {
		return &meta.PartialObjectMetadata{ObjectMeta: meta.ObjectMeta{Name: object.(meta.Object).GetName()}}, nil
	})
	informer.Run(wait.NeverStop)
}

func lead() {
	leaderelection.RunOrDie(context.Background(), leaderelection.LeaderElectionConfig{
		Lock: &resourcelock.LeaseLock{
			LeaseMeta:  meta.ObjectMeta{Namespace: "kube-system", Name: fmt.Sprint("leader-", *zeroMs)},
			Client:     coordination.NewForConfigOrDie(config()),
			LockConfig: resourcelock.ResourceLockConfig{Identity: "leader"},
		},
		LeaseDuration: 15 * time.Second, RenewDeadline: 10 * time.Second, RetryPeriod: 2 * time.Second,
		Callbacks: leaderelection.LeaderCallbacks{
			OnStartedLeading: func(context.Context) { report("leading", now(), true) },
			OnStoppedLeading: func() { report("lost", now(), true) },
		},
	})
}

func update(client typed.ConfigMapInterface) {
	object := &core.ConfigMap{
		ObjectMeta: meta.ObjectMeta{Name: fmt.Sprint("cm-", rand.Intn(2000))},
		Data:       map[string]string{"v": fmt.Sprint(rand.Int63(), strings.Repeat("x", 800))},
	}
	for range *retries + 1 {
		since := now()
		_, err := client.Update(context.Background(), object, meta.UpdateOptions{})
		report(*role, since, err == nil)
		if err == nil {
			return
		}
		time.Sleep(10 * time.Millisecond)
	}
}

func write() {
	client := typed.NewForConfigOrDie(config()).ConfigMaps("default")
	for t := *start; ; {
		t += rand.ExpFloat64() * float64(*count) / *rate
		sleepUntil(t)
		go update(client)
	}
}

func main() {
	flag.Parse()
	sleepUntil(*start)
	for range *count {
		switch *role {
		case "informers":
			go inform()
		case "leader":
			go lead()
		default:
			go write()
		}
	}
	sleepUntil(*end)
}
