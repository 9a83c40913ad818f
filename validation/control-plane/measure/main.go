// Creates Node objects without kubelets, and pods for a kube-scheduler to bind. Measures latency
// and each process's CPU time per pod. Prints one JSON object. README.md has the commands.
package main

import (
	"bufio"
	"bytes"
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

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/clientcmd"
)

var ctx = context.Background()

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func client() *kubernetes.Clientset {
	c, err := clientcmd.BuildConfigFromFlags("", "pki/admin.conf")
	must(err)
	c.QPS = -1
	c.ContentType = "application/vnd.kubernetes.protobuf"
	c.AcceptContentTypes = "application/vnd.kubernetes.protobuf,application/json"
	cs, err := kubernetes.NewForConfig(c)
	must(err)
	return cs
}

// CPU seconds of a process.
func cpu(pid string) float64 {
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

func pidOf(name string) string {
	b, err := os.ReadFile(name + ".pid")
	if err != nil {
		return "0"
	}
	return strings.TrimSpace(string(b))
}

// Sums and counts of the scheduler's histograms, by series.
func metrics() map[string]float64 {
	cfg, err := clientcmd.BuildConfigFromFlags("", "pki/admin.conf")
	must(err)
	cfg.Host = "https://127.0.0.1:10259"
	cfg.TLSClientConfig.Insecure = true
	cfg.TLSClientConfig.CAFile = ""
	cs, err := kubernetes.NewForConfig(cfg)
	must(err)
	b, err := cs.CoreV1().RESTClient().Get().AbsPath("/metrics").DoRaw(ctx)
	must(err)
	out := map[string]float64{}
	lines := bufio.NewScanner(bytes.NewReader(b))
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		t := lines.Text()
		if !strings.HasPrefix(t, "scheduler_") || !strings.Contains(t, "_seconds") || strings.Contains(t, "_bucket") {
			continue
		}
		i := strings.LastIndex(t, " ")
		v, _ := strconv.ParseFloat(t[i+1:], 64)
		out[t[:i]] = v
	}
	return out
}

func each(n, workers int, f func(int)) {
	var wg sync.WaitGroup
	var next atomic.Int64
	for w := 0; w < workers; w++ {
		wg.Add(1)
		go func() {
			defer wg.Done()
			for i := int(next.Add(1)) - 1; i < n; i = int(next.Add(1)) - 1 {
				f(i)
			}
		}()
	}
	wg.Wait()
}

func main() {
	nodes := flag.Int("nodes", 0, "make nodes until there are so many")
	pods := flag.Int("pods", 1000, "")
	kind := flag.String("kind", "plain", "what pods ask for: plain, spread, spreadhost, antiaffinity, affinity, nodeaffinity, named, toobig, preferred, placed; in a fresh cluster: bound, unbound, device, preempting, full")
	existing := flag.Int("existing", 0, "pods that run before, with volumes (bound, unbound) or with all CPU (preempting, full)")
	budgets := flag.Int("budgets", 0, "PodDisruptionBudgets in their namespace")
	rate := flag.Float64("rate", 0, "pods a second; 0: as fast as 16 clients can")
	keep := flag.Bool("keep", false, "keep the pods")
	namespace := flag.String("namespace", "sched", "")
	flag.Parse()
	cs := client()
	q := resource.MustParse
	if *nodes > 0 {
		capacity := corev1.ResourceList{"cpu": q("64"), "memory": q("256Gi"), "pods": q("1000"), "ephemeral-storage": q("100Gi")}
		had, err := cs.CoreV1().Nodes().List(ctx, metav1.ListOptions{})
		must(err)
		each(*nodes-len(had.Items), 16, func(i int) {
			i += len(had.Items)
			name := fmt.Sprintf("fake-%d", i)
			n := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{"kubernetes.io/hostname": name, "topology.kubernetes.io/zone": fmt.Sprintf("zone-%d", i%3)}}}
			n, err := cs.CoreV1().Nodes().Create(ctx, n, metav1.CreateOptions{})
			must(err)
			n.Status.Capacity, n.Status.Allocatable = capacity, capacity
			n.Status.Conditions = []corev1.NodeCondition{{Type: "Ready", Status: "True", Reason: "KubeletReady", LastHeartbeatTime: metav1.Now(), LastTransitionTime: metav1.Now()}}
			// Update unconditionally, because controllers may have changed the node.
			n.ResourceVersion = ""
			_, err = cs.CoreV1().Nodes().UpdateStatus(ctx, n, metav1.UpdateOptions{})
			must(err)
			_, err = cs.CoreV1().Nodes().Patch(ctx, name, types.MergePatchType, []byte(`{"spec":{"taints":null}}`), metav1.PatchOptions{})
			must(err)
		})
		time.Sleep(2 * time.Second)
	}
	ns := *namespace
	cs.CoreV1().Namespaces().Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: ns}}, metav1.CreateOptions{})
	cs.CoreV1().ServiceAccounts(ns).Create(ctx, &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Name: "default"}}, metav1.CreateOptions{})
	ask := surroundings{cs, ns, *nodes, *pods, *existing, *budgets}.prepare(*kind)
	time.Sleep(2 * time.Second)
	uniq := strconv.FormatInt(time.Now().UnixNano(), 36)
	created := make([]time.Time, *pods)
	acked := make([]time.Time, *pods)
	bound := make([]time.Time, *pods)
	left := make(chan struct{})
	one, err := cs.CoreV1().Pods(ns).List(ctx, metav1.ListOptions{Limit: 1})
	must(err)
	watch, err := cs.CoreV1().Pods(ns).Watch(ctx, metav1.ListOptions{FieldSelector: "spec.nodeName!=", ResourceVersion: one.ResourceVersion})
	must(err)
	go func() {
		n := 0
		for e := range watch.ResultChan() {
			p, ok := e.Object.(*corev1.Pod)
			if !ok || p.Labels["run"] != uniq || e.Type == "DELETED" {
				continue
			}
			i, _ := strconv.Atoi(p.Labels["i"])
			if bound[i].IsZero() {
				bound[i] = time.Now()
				n++
				if n == *pods {
					close(left)
					return
				}
			}
		}
	}()
	pod := func(i int) *corev1.Pod {
		labels := map[string]string{"run": uniq, "app": *kind, "i": strconv.Itoa(i)}
		res := corev1.ResourceRequirements{Requests: corev1.ResourceList{"cpu": q("10m"), "memory": q("10Mi")}}
		p := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprintf("p%d-%s", i, uniq), Labels: labels}, Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "c", Image: "registry.example/app:1", Resources: res}}}}
		sel := &metav1.LabelSelector{MatchLabels: map[string]string{"app": *kind}}
		switch *kind {
		case "spread":
			p.Spec.TopologySpreadConstraints = []corev1.TopologySpreadConstraint{{MaxSkew: 5, TopologyKey: "topology.kubernetes.io/zone", WhenUnsatisfiable: "DoNotSchedule", LabelSelector: sel}}
		case "spreadhost":
			p.Spec.TopologySpreadConstraints = []corev1.TopologySpreadConstraint{{MaxSkew: 5, TopologyKey: "kubernetes.io/hostname", WhenUnsatisfiable: "ScheduleAnyway", LabelSelector: sel}}
		case "antiaffinity":
			p.Spec.Affinity = &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{{LabelSelector: sel, TopologyKey: "kubernetes.io/hostname"}}}}
		case "affinity":
			p.Spec.Affinity = &corev1.Affinity{PodAffinity: &corev1.PodAffinity{RequiredDuringSchedulingIgnoredDuringExecution: []corev1.PodAffinityTerm{{LabelSelector: sel, TopologyKey: "topology.kubernetes.io/zone"}}}}
		case "nodeaffinity":
			p.Spec.Affinity = &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchExpressions: []corev1.NodeSelectorRequirement{{Key: "topology.kubernetes.io/zone", Operator: "In", Values: []string{"zone-0", "zone-1"}}}}}}}}
		case "named":
			p.Spec.Affinity = &corev1.Affinity{NodeAffinity: &corev1.NodeAffinity{RequiredDuringSchedulingIgnoredDuringExecution: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchFields: []corev1.NodeSelectorRequirement{{Key: "metadata.name", Operator: "In", Values: []string{fmt.Sprintf("fake-%d", i%100)}}}}}}}}
		case "placed":
			p.Spec.NodeName = fmt.Sprintf("fake-%d", i%*nodes)
		case "toobig":
			p.Spec.Containers[0].Resources.Requests["cpu"] = q("100")
		case "preferred":
			p.Spec.Affinity = &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{PreferredDuringSchedulingIgnoredDuringExecution: []corev1.WeightedPodAffinityTerm{{Weight: 1, PodAffinityTerm: corev1.PodAffinityTerm{LabelSelector: sel, TopologyKey: "kubernetes.io/hostname"}}}}}
		}
		ask(i, p)
		return p
	}
	names := []string{"sched", "api", "etcd", "kcm"}
	all := func() []float64 {
		out := []float64{}
		for _, n := range names {
			out = append(out, cpu(pidOf(n)))
		}
		return append(out, cpu(strconv.Itoa(os.Getpid())))
	}
	m0, c0, t0 := metrics(), all(), time.Now()
	create := func(i int) {
		created[i] = time.Now()
		_, err := cs.CoreV1().Pods(ns).Create(ctx, pod(i), metav1.CreateOptions{})
		must(err)
		acked[i] = time.Now()
	}
	if *rate > 0 {
		var wg sync.WaitGroup
		next := t0
		for i := 0; i < *pods; i++ {
			next = next.Add(time.Duration(rand.ExpFloat64() / *rate * 1e9))
			time.Sleep(time.Until(next))
			wg.Add(1)
			go func() { defer wg.Done(); create(i) }()
		}
		wg.Wait()
	} else {
		each(*pods, 16, create)
	}
	made := time.Since(t0).Seconds()
	limit := 100 * time.Second
	// These pods are never bound: they fit no node, or their volumes have no provisioner.
	if *kind == "toobig" || *kind == "full" || *kind == "unbound" {
		limit = time.Second
	}
	select {
	case <-left:
	case <-time.After(limit):
	}
	took := time.Since(t0).Seconds()
	c1, m1 := all(), metrics()
	lat := []float64{}
	ack := []float64{}
	for i := range bound {
		lat = append(lat, float64(bound[i].Sub(acked[i]))/1e6)
		ack = append(ack, float64(acked[i].Sub(created[i]))/1e6)
	}
	sort.Float64s(lat)
	sort.Float64s(ack)
	k := float64(*pods)
	l, _ := cs.CoreV1().Nodes().List(ctx, metav1.ListOptions{ResourceVersion: "0"})
	out := map[string]any{"kind": *kind, "nodes": len(l.Items), "pods": *pods, "rate": *rate, "made_s": made, "bound_s": took, "per_s": k / took, "bound_p50_ms": lat[int(.5*(k-1))], "bound_p99_ms": lat[int(.99*(k-1))], "create_p50_ms": ack[int(.5*(k-1))]}
	for i, n := range append(names, "client") {
		out[n+"_us"] = (c1[i] - c0[i]) / k * 1e6
	}
	parts := map[string]float64{}
	for name, v := range m1 {
		if !strings.Contains(name, "_sum") {
			continue
		}
		n := m1[strings.Replace(name, "_sum", "_count", 1)] - m0[strings.Replace(name, "_sum", "_count", 1)]
		if n > 0 {
			parts[strings.Replace(name, "_sum", "", 1)] = (v - m0[name]) / n * 1e6
		}
	}
	out["mean_us"] = parts
	b, _ := json.Marshal(out)
	fmt.Println(string(b))
	if !*keep {
		zero := int64(0)
		must(cs.CoreV1().Pods(ns).DeleteCollection(ctx, metav1.DeleteOptions{GracePeriodSeconds: &zero}, metav1.ListOptions{}))
	}
}
