// Sends one type of request to a kube-apiserver and measures the CPU time per request of the
// server, etcd and the client. Prints one JSON object. README.md has the commands.
package main

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"math/rand"
	"os"
	"sort"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	coordv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
)

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func client(user string, jsonType bool) *kubernetes.Clientset {
	c := &rest.Config{Host: "https://127.0.0.1:16443", QPS: -1, TLSClientConfig: rest.TLSClientConfig{CAFile: "pki/ca.crt", CertFile: "pki/" + user + ".crt", KeyFile: "pki/" + user + ".key"}}
	if !jsonType {
		c.ContentType = "application/vnd.kubernetes.protobuf"
		c.AcceptContentTypes = "application/vnd.kubernetes.protobuf,application/json"
	}
	cs, err := kubernetes.NewForConfig(c)
	must(err)
	return cs
}

// CPU seconds of a process.
func cpu(pid string) float64 {
	if pid == "" {
		return 0
	}
	var ns int64
	tasks, _ := os.ReadDir("/proc/" + pid + "/task")
	for _, t := range tasks {
		b, err := os.ReadFile("/proc/" + pid + "/task/" + t.Name() + "/schedstat")
		if err == nil {
			v, _ := strconv.ParseInt(strings.Fields(string(b))[0], 10, 64)
			ns += v
		}
	}
	return float64(ns) / 1e9
}

func pod(name string, fill int) *corev1.Pod {
	q := resource.MustParse
	res := corev1.ResourceRequirements{Requests: corev1.ResourceList{"cpu": q("100m"), "memory": q("200Mi")}}
	env := []corev1.EnvVar{}
	for i := 0; i < fill; i++ {
		env = append(env, corev1.EnvVar{Name: fmt.Sprintf("SETTING_%d", i), Value: strings.Repeat("v", 40)})
	}
	return &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{"app": "load", "pod-template-hash": "6d4cf56db6"}},
		Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "c", Image: "registry.example/app:1", Resources: res, Env: env}}}}
}

var ctx = context.Background()
var todo, ready []chan string

func main() {
	op := flag.String("op", "get", "")
	n := flag.Int("n", 1, "workers")
	sec := flag.Float64("d", 5, "seconds")
	jsonType := flag.Bool("json", false, "")
	fill := flag.Int("fill", 30, "")
	items := flag.Int("items", 1000, "")
	watchers := flag.Int("watchers", 0, "")
	api := flag.String("api", "", "pid")
	etcd := flag.String("etcd", "", "pid")
	user := flag.String("user", "admin", "")
	warmup := flag.Float64("warmup", 1.5, "seconds")
	rate := flag.Float64("rate", 0, "arrivals a second")
	flag.Parse()
	admin := client("admin", false)
	cs := client(*user, *jsonType)
	ns := "load"
	admin.CoreV1().Namespaces().Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: ns}}, metav1.CreateOptions{})
	admin.CoreV1().ServiceAccounts(ns).Create(ctx, &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Name: "default"}}, metav1.CreateOptions{})
	admin.CoreV1().Namespaces().Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "kube-node-lease"}}, metav1.CreateOptions{})
	uniq := strconv.FormatInt(time.Now().UnixNano(), 36)
	var seq atomic.Int64
	var stored atomic.Int64
	bytesOf := func(o interface{ Size() int }) { stored.Store(int64(o.Size())) }
	each := make([]func() error, *n)
	for w := 0; w < *n; w++ {
		name := fmt.Sprintf("w%d-%s", w, uniq)
		switch *op {
		case "get", "get0", "patch", "status", "update", "apply":
			np := pod(name, *fill)
			np.Spec.NodeName = "n0"
			p, err := admin.CoreV1().Pods(ns).Create(ctx, np, metav1.CreateOptions{})
			must(err)
			bytesOf(p)
			i := 0
			switch *op {
			case "get":
				each[w] = func() error { _, e := cs.CoreV1().Pods(ns).Get(ctx, name, metav1.GetOptions{}); return e }
			case "get0":
				each[w] = func() error {
					_, e := cs.CoreV1().Pods(ns).Get(ctx, name, metav1.GetOptions{ResourceVersion: "0"})
					return e
				}
			case "patch":
				each[w] = func() error {
					i++
					_, e := cs.CoreV1().Pods(ns).Patch(ctx, name, types.StrategicMergePatchType, []byte(fmt.Sprintf(`{"metadata":{"annotations":{"n":"%d"}}}`, i)), metav1.PatchOptions{})
					return e
				}
			case "update":
				each[w] = func() error {
					i++
					p.Annotations = map[string]string{"n": strconv.Itoa(i)}
					r, e := cs.CoreV1().Pods(ns).Update(ctx, p, metav1.UpdateOptions{})
					if e == nil {
						p = r
					}
					return e
				}
			case "apply":
				each[w] = func() error {
					i++
					_, e := cs.CoreV1().Pods(ns).Patch(ctx, name, types.ApplyPatchType, []byte(fmt.Sprintf(`{"apiVersion":"v1","kind":"Pod","metadata":{"name":"%s","annotations":{"n":"%d"}}}`, name, i)), metav1.PatchOptions{FieldManager: "m"})
					return e
				}
			case "status":
				each[w] = func() error {
					i++
					t := time.Now().UTC().Format(time.RFC3339)
					_, e := cs.CoreV1().Pods(ns).Patch(ctx, name, types.StrategicMergePatchType, []byte(fmt.Sprintf(`{"metadata":{"uid":"%s"},"status":{"$setElementOrder/conditions":[{"type":"PodReadyToStartContainers"},{"type":"Initialized"},{"type":"Ready"},{"type":"ContainersReady"},{"type":"PodScheduled"}],"conditions":[{"lastProbeTime":null,"lastTransitionTime":"%s","status":"True","type":"Ready","reason":"n%d"},{"lastProbeTime":null,"lastTransitionTime":"%s","status":"True","type":"ContainersReady"}],"containerStatuses":[{"containerID":"containerd://0123456789012345678901234567890123456789","image":"registry.example/app:1","imageID":"registry.example/app@sha256:0123456789","lastState":{},"name":"c","ready":true,"restartCount":0,"started":true,"state":{"running":{"startedAt":"%s"}}}],"phase":"Running","podIP":"10.0.0.1","podIPs":[{"ip":"10.0.0.1"}]}}`, p.UID, t, i, t, t)), metav1.PatchOptions{}, "status")
					return e
				}
			}
		case "lease":
			d := int32(40)
			id := "n0"
			if *n > 1 {
				id = name
			}
			now := metav1.NewMicroTime(time.Now())
			l := &coordv1.Lease{ObjectMeta: metav1.ObjectMeta{Name: id, Namespace: "kube-node-lease"}, Spec: coordv1.LeaseSpec{HolderIdentity: &id, LeaseDurationSeconds: &d, RenewTime: &now}}
			admin.CoordinationV1().Leases("kube-node-lease").Delete(ctx, id, metav1.DeleteOptions{})
			l, err := cs.CoordinationV1().Leases("kube-node-lease").Create(ctx, l, metav1.CreateOptions{})
			must(err)
			bytesOf(l)
			each[w] = func() error {
				now := metav1.NewMicroTime(time.Now())
				l.Spec.RenewTime = &now
				var e error
				l, e = cs.CoordinationV1().Leases("kube-node-lease").Update(ctx, l, metav1.UpdateOptions{})
				return e
			}
		case "create":
			each[w] = func() error {
				p, e := cs.CoreV1().Pods(ns).Create(ctx, pod(fmt.Sprintf("p%d-%s", seq.Add(1), uniq), *fill), metav1.CreateOptions{})
				if e == nil {
					bytesOf(p)
				}
				return e
			}
		case "event":
			each[w] = func() error {
				i := seq.Add(1)
				now := metav1.Now()
				ev := &corev1.Event{ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprintf("e%d.%s", i, uniq), Namespace: ns}, InvolvedObject: corev1.ObjectReference{Kind: "Pod", Namespace: ns, Name: "p", APIVersion: "v1", UID: "0123456789-0123"}, Reason: "Scheduled", Message: "Successfully assigned load/p to n0", Source: corev1.EventSource{Component: "default-scheduler"}, FirstTimestamp: now, LastTimestamp: now, Count: 1, Type: "Normal"}
				r, e := cs.CoreV1().Events(ns).Create(ctx, ev, metav1.CreateOptions{})
				if e == nil {
					bytesOf(r)
				}
				return e
			}
		case "bind", "delete":
			names := make(chan string, 4000)
			for i := 0; i < 2400 / *n; i++ {
				nm := fmt.Sprintf("b%d-%s", i, name)
				names <- nm
			}
			close(names)
			todo = append(todo, names)
			if w == *n-1 {
				var wg sync.WaitGroup
				for _, c := range todo {
					k := make(chan string, 4000)
					for nm := range c {
						k <- nm
					}
					ready = append(ready, k)
					wg.Add(1)
					go func() {
						defer wg.Done()
						for i := len(k); i > 0; i-- {
							nm := <-k
							_, e := admin.CoreV1().Pods(ns).Create(ctx, pod(nm, *fill), metav1.CreateOptions{})
							must(e)
							k <- nm
						}
					}()
				}
				wg.Wait()
			}
			each[w] = func() error {
				if len(ready[w]) == 0 {
					time.Sleep(time.Second)
					return fmt.Errorf("too few")
				}
				nm := <-ready[w]
				if *op == "delete" {
					zero := int64(0)
					return cs.CoreV1().Pods(ns).Delete(ctx, nm, metav1.DeleteOptions{GracePeriodSeconds: &zero})
				}
				return cs.CoreV1().Pods(ns).Bind(ctx, &corev1.Binding{ObjectMeta: metav1.ObjectMeta{Name: nm}, Target: corev1.ObjectReference{Kind: "Node", Name: "n0"}}, metav1.CreateOptions{})
			}
		case "nodestatus":
			nd := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{"kubernetes.io/hostname": name}}}
			nd, err := admin.CoreV1().Nodes().Create(ctx, nd, metav1.CreateOptions{})
			must(err)
			q := resource.MustParse
			nd.Status.Capacity = corev1.ResourceList{"cpu": q("8"), "memory": q("32Gi"), "pods": q("110"), "ephemeral-storage": q("100Gi")}
			nd.Status.Allocatable = nd.Status.Capacity
			for i := 0; i < *fill; i++ {
				nd.Status.Images = append(nd.Status.Images, corev1.ContainerImage{Names: []string{fmt.Sprintf("registry.example/some/image-%d@sha256:0123456789012345678901234567890123456789012345678901234567890123", i), fmt.Sprintf("registry.example/some/image-%d:v1.2.3", i)}, SizeBytes: 123456789})
			}
			for _, t := range []string{"MemoryPressure", "DiskPressure", "PIDPressure", "Ready"} {
				nd.Status.Conditions = append(nd.Status.Conditions, corev1.NodeCondition{Type: corev1.NodeConditionType(t), Status: "False", Reason: "KubeletHasNo", Message: "kubelet has no pressure", LastHeartbeatTime: metav1.Now()})
			}
			nd, err = admin.CoreV1().Nodes().UpdateStatus(ctx, nd, metav1.UpdateOptions{})
			must(err)
			bytesOf(nd)
			i := 0
			each[w] = func() error {
				i++
				t := time.Now().Add(time.Duration(i) * time.Second).UTC().Format(time.RFC3339)
				c := ""
				for _, x := range []string{"MemoryPressure", "DiskPressure", "PIDPressure", "Ready"} {
					c += fmt.Sprintf(`{"lastHeartbeatTime":"%s","type":"%s"},`, t, x)
				}
				_, e := cs.CoreV1().Nodes().Patch(ctx, name, types.StrategicMergePatchType, []byte(`{"status":{"$setElementOrder/conditions":[{"type":"MemoryPressure"},{"type":"DiskPressure"},{"type":"PIDPressure"},{"type":"Ready"}],"conditions":[`+c[:len(c)-1]+`]}}`), metav1.PatchOptions{}, "status")
				return e
			}
		case "list", "list0":
			if w == 0 {
				l, _ := admin.CoreV1().Pods("items").List(ctx, metav1.ListOptions{})
				if len(l.Items) != *items {
					admin.CoreV1().Namespaces().Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "items"}}, metav1.CreateOptions{})
					admin.CoreV1().ServiceAccounts("items").Create(ctx, &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Name: "default"}}, metav1.CreateOptions{})
					z := int64(0)
					admin.CoreV1().Pods("items").DeleteCollection(ctx, metav1.DeleteOptions{GracePeriodSeconds: &z}, metav1.ListOptions{})
					var wg sync.WaitGroup
					for k := 0; k < 16; k++ {
						wg.Add(1)
						go func() {
							defer wg.Done()
							for i := k; i < *items; i += 16 {
								_, e := admin.CoreV1().Pods("items").Create(ctx, pod(fmt.Sprintf("i%d", i), *fill), metav1.CreateOptions{})
								must(e)
							}
						}()
					}
					wg.Wait()
					l, _ = admin.CoreV1().Pods("items").List(ctx, metav1.ListOptions{})
				}
				bytesOf(l)
			}
			o := metav1.ListOptions{}
			if *op == "list0" {
				o.ResourceVersion = "0"
			}
			each[w] = func() error {
				// Raw bytes: the client's decoding is not of interest.
				r := cs.CoreV1().RESTClient().Get().Namespace("items").Resource("pods")
				if o.ResourceVersion != "" {
					r = r.Param("resourceVersion", "0")
				}
				_, e := r.DoRaw(ctx)
				return e
			}
		case "idle":
			each[w] = func() error { time.Sleep(100 * time.Millisecond); return nil }
		default:
			panic(*op)
		}
	}
	var events atomic.Int64
	for i := 0; i < *watchers; i++ {
		wc := client(*user, *jsonType)
		var wi watch.Interface
		var err error
		if *op == "lease" {
			wi, err = wc.CoordinationV1().Leases("kube-node-lease").Watch(ctx, metav1.ListOptions{})
		} else {
			wi, err = wc.CoreV1().Pods(ns).Watch(ctx, metav1.ListOptions{})
		}
		must(err)
		go func() {
			for range wi.ResultChan() {
				events.Add(1)
			}
		}()
	}
	warm := time.Duration(*warmup * float64(time.Second))
	lat := make([][]float64, *n)
	var measuring atomic.Bool
	var stop atomic.Bool
	var errs atomic.Int64
	var first atomic.Value
	var wg sync.WaitGroup
	one := func(w int, start time.Time) {
		m := measuring.Load()
		e := each[w]()
		if e != nil {
			errs.Add(1)
			first.CompareAndSwap(nil, e.Error())
		}
		if m && measuring.Load() {
			lat[w] = append(lat[w], float64(time.Since(start))/1e6)
		}
	}
	for w := 0; w < *n; w++ {
		wg.Add(1)
		go func() {
			defer wg.Done()
			next := time.Now()
			for !stop.Load() {
				if *rate > 0 {
					next = next.Add(time.Duration(rand.ExpFloat64() / *rate * float64(*n) * 1e9))
					time.Sleep(time.Until(next))
					one(w, next)
				} else {
					one(w, time.Now())
				}
			}
		}()
	}
	time.Sleep(warm)
	a0, e0, c0, v0, t0 := cpu(*api), cpu(*etcd), cpu(strconv.Itoa(os.Getpid())), events.Load(), time.Now()
	measuring.Store(true)
	time.Sleep(time.Duration(*sec * 1e9))
	measuring.Store(false)
	a1, e1, c1, v1, dt := cpu(*api), cpu(*etcd), cpu(strconv.Itoa(os.Getpid())), events.Load(), time.Since(t0).Seconds()
	stop.Store(true)
	wg.Wait()
	all := []float64{}
	for _, l := range lat {
		all = append(all, l...)
	}
	sort.Float64s(all)
	k := float64(len(all))
	q := func(p float64) float64 {
		if len(all) == 0 {
			return 0
		}
		return all[int(p*(k-1))]
	}
	sum := 0.0
	for _, x := range all {
		sum += x
	}
	out := map[string]any{"op": *op, "workers": *n, "json": *jsonType, "user": *user, "rate": *rate, "watchers": *watchers, "bytes": stored.Load(), "n": len(all), "per_s": k / dt, "mean_ms": sum / k, "p10_ms": q(.1), "p50_ms": q(.5), "p90_ms": q(.9), "p99_ms": q(.99), "api_us": (a1 - a0) / k * 1e6, "etcd_us": (e1 - e0) / k * 1e6, "client_us": (c1 - c0) / k * 1e6, "api_cores": (a1 - a0) / dt, "events": v1 - v0, "errors": errs.Load()}
	if f := first.Load(); f != nil {
		out["error"] = f
	}
	b, _ := json.Marshal(out)
	fmt.Println(string(b))
}
