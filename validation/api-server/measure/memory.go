// Measures kube-apiserver memory for cached objects and for watches. Creates typical Deployment
// pods, then clients with one connection each, and prints the server's own memory metrics.
package main

import (
	"bufio"
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"

	coordv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
)

var host = flag.String("host", "https://127.0.0.1:16443", "")
var pods = flag.Int("pods", 0, "pods to make")
var clients = flag.Int("clients", 0, "clients with a connection each")
var touch = flag.Int("touch", 0, "reports of pods that are there")
var kind = flag.String("kind", "", "make some of configmaps, secrets, leases, nodes, texts or reports (custom resources)")
var count = flag.Int("count", 5000, "how many of that kind")
var text = flag.Int("text", 3680, "bytes of text in each ConfigMap, Secret or custom resource")
var watches = flag.Int("watches", 5, "watches of each client")

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func transport() *http.Transport {
	cert, err := tls.LoadX509KeyPair("pki/admin.crt", "pki/admin.key")
	must(err)
	pem, err := os.ReadFile("pki/ca.crt")
	must(err)
	pool := x509.NewCertPool()
	pool.AppendCertsFromPEM(pem)
	return &http.Transport{ForceAttemptHTTP2: true, TLSClientConfig: &tls.Config{Certificates: []tls.Certificate{cert}, RootCAs: pool}}
}

var metrics = &http.Client{Transport: transport()}

func report(what string) {
	time.Sleep(2 * time.Second)
	for i := 0; i < 2; i++ { // Force garbage collection, so that only live memory is counted.
		resp, err := metrics.Get(*host + "/debug/pprof/heap?gc=1")
		must(err)
		io.Copy(io.Discard, resp.Body)
		resp.Body.Close()
	}
	resp, err := metrics.Get(*host + "/metrics")
	must(err)
	defer resp.Body.Close()
	got := map[string]float64{}
	scan := bufio.NewScanner(resp.Body)
	scan.Buffer(make([]byte, 1<<20), 1<<20)
	for scan.Scan() {
		f := strings.Fields(scan.Text())
		if len(f) == 2 {
			got[f[0]], _ = strconv.ParseFloat(f[1], 64)
		}
	}
	fmt.Printf("%s: rss %.1f MB, heap %.1f, next GC %.1f, stacks %.1f, goroutines %.0f\n", what, got["process_resident_memory_bytes"]/1e6,
		got["go_memstats_heap_alloc_bytes"]/1e6, got["go_memstats_next_gc_bytes"]/1e6, got["go_memstats_stack_inuse_bytes"]/1e6, got["go_goroutines"])
}

func pod(i int) *corev1.Pod {
	yes := true
	probe := &corev1.Probe{ProbeHandler: corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Path: "/healthz", Port: intstr.FromInt32(8080)}}}
	return &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprintf("web-5d48fdfcfd-%05d", i), GenerateName: "web-5d48fdfcfd-", Labels: map[string]string{"app": "web", "pod-template-hash": "5d48fdfcfd"},
			OwnerReferences: []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "ReplicaSet", Name: "web-5d48fdfcfd", UID: types.UID("0d008ea1-c6fa-328c-f335-0af64387c286"), Controller: &yes, BlockOwnerDeletion: &yes}}},
		Spec: corev1.PodSpec{NodeName: fmt.Sprintf("node-%d", i%500), Containers: []corev1.Container{{Name: "web", Image: "registry.example/team/web:1.27.3", Ports: []corev1.ContainerPort{{ContainerPort: 8080, Name: "http"}},
			Env:            []corev1.EnvVar{{Name: "LOG_LEVEL", Value: "info"}, {Name: "DATABASE", Value: "postgres://db.default.svc:5432/web"}},
			Resources:      corev1.ResourceRequirements{Requests: corev1.ResourceList{"cpu": resource.MustParse("100m"), "memory": resource.MustParse("200Mi")}, Limits: corev1.ResourceList{"memory": resource.MustParse("400Mi")}},
			ReadinessProbe: probe, LivenessProbe: probe}}},
	}
}

// inParallel calls do for 0 to n-1 with twelve workers.
func inParallel(n int, do func(i int)) {
	var wg sync.WaitGroup
	for w := 0; w < 12; w++ {
		wg.Add(1)
		go func() {
			defer wg.Done()
			for i := w; i < n; i += 12 {
				do(i)
			}
		}()
	}
	wg.Wait()
}

func reportSize(path string) {
	req, _ := http.NewRequest("GET", *host+path+"?limit=500", nil)
	req.Header.Set("Accept", "application/vnd.kubernetes.protobuf, application/json")
	resp, err := metrics.Do(req)
	must(err)
	n, _ := io.Copy(io.Discard, resp.Body)
	resp.Body.Close()
	fmt.Printf("one has %d bytes\n", n/int64(min(500, *count)))
}

func main() {
	flag.Parse()
	c := &rest.Config{Host: *host, QPS: -1, TLSClientConfig: rest.TLSClientConfig{CAFile: "pki/ca.crt", CertFile: "pki/admin.crt", KeyFile: "pki/admin.key"},
		ContentConfig: rest.ContentConfig{ContentType: "application/vnd.kubernetes.protobuf", AcceptContentTypes: "application/vnd.kubernetes.protobuf"}}
	cs, err := kubernetes.NewForConfig(c)
	must(err)
	ctx := context.Background()
	report("before")
	if *pods > 0 {
		inParallel(*pods, func(i int) {
			p, err := cs.CoreV1().Pods("default").Create(ctx, pod(i), metav1.CreateOptions{FieldManager: "kube-controller-manager"})
			must(err)
			now := metav1.Now()
			on := func(t corev1.PodConditionType) corev1.PodCondition {
				return corev1.PodCondition{Type: t, Status: "True", LastTransitionTime: now}
			}
			started := true
			p.Status = corev1.PodStatus{Phase: "Running", HostIP: "10.0.0.1", HostIPs: []corev1.HostIP{{IP: "10.0.0.1"}}, PodIP: "10.1.0.1", PodIPs: []corev1.PodIP{{IP: "10.1.0.1"}}, StartTime: &now, QOSClass: "Burstable",
				Conditions: []corev1.PodCondition{on("PodReadyToStartContainers"), on("Initialized"), on("Ready"), on("ContainersReady"), on("PodScheduled")},
				ContainerStatuses: []corev1.ContainerStatus{{Name: "web", State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: now}}, Ready: true, Started: &started, Image: "registry.example/team/web:1.27.3",
					ImageID: "registry.example/team/web@sha256:0d008ea1c6fa328cf3350af64387c28697ff218d0d008ea1c6fa328cf3350af6", ContainerID: "containerd://0d008ea1c6fa328cf3350af64387c28697ff218d0d008ea1c6fa328cf3350af6"}}}
			_, err = cs.CoreV1().Pods("default").UpdateStatus(ctx, p, metav1.UpdateOptions{FieldManager: "kubelet"})
			must(err)
		})
		reportSize("/api/v1/pods")
		report(fmt.Sprintf("%d pods", *pods))
	}
	if *kind != "" {
		path := map[string]string{"configmaps": "/api/v1/configmaps", "secrets": "/api/v1/secrets", "nodes": "/api/v1/nodes", "leases": "/apis/coordination.k8s.io/v1/leases"}[*kind]
		if path == "" {
			path = define(*kind)
		}
		inParallel(*count, func(i int) {
			must(makeOne(ctx, cs, *kind, i))
		})
		reportSize(path)
		report(fmt.Sprintf("%d %s", *count, *kind))
	}
	if *touch > 0 {
		list, err := cs.CoreV1().Pods("default").List(ctx, metav1.ListOptions{Limit: int64(*touch)})
		must(err)
		inParallel(len(list.Items), func(i int) {
			p := &list.Items[i]
			p.Status.Conditions[2].LastTransitionTime = metav1.Now()
			_, err := cs.CoreV1().Pods("default").UpdateStatus(ctx, p, metav1.UpdateOptions{FieldManager: "kubelet"})
			must(err)
		})
		report(fmt.Sprintf("%d reports", len(list.Items)))
	}
	for i := 0; i < *clients; i++ {
		cl := &http.Client{Transport: transport()}
		for w := 0; w < *watches; w++ {
			path := []string{fmt.Sprintf("pods?fieldSelector=spec.nodeName%%3Dnode-%d&", i), fmt.Sprintf("nodes?fieldSelector=metadata.name%%3Dnode-%d&", i), "services?", "configmaps?fieldSelector=metadata.name%3Dkube-root-ca.crt&", "endpoints?"}[w%5]
			resp, err := cl.Get(*host + "/api/v1/" + path + "watch=1&allowWatchBookmarks=true&resourceVersion=0")
			must(err)
			go io.Copy(io.Discard, resp.Body)
		}
	}
	if *clients > 0 {
		report(fmt.Sprintf("%d clients with %d watches each", *clients, *watches))
		time.Sleep(130 * time.Second)
		report("after two minutes, so after a collection")
	}
}

func makeOne(ctx context.Context, cs *kubernetes.Clientset, kind string, i int) error {
	name := fmt.Sprintf("%s-%05d", kind, i)
	written := strings.Repeat(name, *text/len(name)+1)[:*text]
	switch kind {
	case "configmaps":
		_, err := cs.CoreV1().ConfigMaps("default").Create(ctx, &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Name: name}, Data: map[string]string{"config.yaml": written}}, metav1.CreateOptions{})
		return err
	case "secrets":
		_, err := cs.CoreV1().Secrets("default").Create(ctx, &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: name}, Data: map[string][]byte{"release": []byte(written)}}, metav1.CreateOptions{})
		return err
	case "texts":
		post("/apis/example.com/v1/namespaces/default/texts", custom(kind, name, map[string]any{"text": written}))
		return nil
	case "reports": // Like an image scanner's report: a list of findings with ten short fields.
		findings := []any{}
		for size := 0; size < *text; size += 330 {
			findings = append(findings, map[string]any{"vulnerabilityID": fmt.Sprintf("CVE-2024-%05d", size), "resource": "libssl3", "installedVersion": "3.0.11-1", "fixedVersion": "3.0.13-1",
				"severity": "HIGH", "score": 7.5, "target": "registry.example/team/web", "title": "openssl: denial of service by long keys", "primaryLink": "https://avd.example/nvd/cve", "links": []any{}})
		}
		post("/apis/example.com/v1/namespaces/default/reports", custom(kind, name, map[string]any{"findings": findings}))
		return nil
	case "leases":
		who, seconds, now := name, int32(40), metav1.NowMicro()
		_, err := cs.CoordinationV1().Leases("default").Create(ctx, &coordv1.Lease{ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: coordv1.LeaseSpec{HolderIdentity: &who, LeaseDurationSeconds: &seconds, RenewTime: &now}}, metav1.CreateOptions{})
		return err
	}
	capacity := corev1.ResourceList{"cpu": resource.MustParse("32"), "memory": resource.MustParse("64Gi"), "pods": resource.MustParse("110"), "ephemeral-storage": resource.MustParse("100Gi")}
	n := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{"topology.kubernetes.io/zone": "a", "kubernetes.io/hostname": name, "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64"}},
		Status: corev1.NodeStatus{Capacity: capacity, Allocatable: capacity, Addresses: []corev1.NodeAddress{{Type: "InternalIP", Address: "10.0.0.1"}, {Type: "Hostname", Address: name}}}}
	for _, t := range []corev1.NodeConditionType{"MemoryPressure", "DiskPressure", "PIDPressure", "Ready"} {
		n.Status.Conditions = append(n.Status.Conditions, corev1.NodeCondition{Type: t, Status: "True", Reason: "KubeletReady", Message: "kubelet is posting ready status"})
	}
	for k := 0; k < 50; k++ {
		image := fmt.Sprintf("registry.example/team/image-%d", k)
		n.Status.Images = append(n.Status.Images, corev1.ContainerImage{SizeBytes: 1e8, Names: []string{image + "@sha256:0d008ea1c6fa328cf3350af64387c28697ff218d0d008ea1c6fa328cf3350af6", image + ":1.27.3"}})
	}
	_, err := cs.CoreV1().Nodes().Create(ctx, n, metav1.CreateOptions{})
	return err
}

func custom(plural, name string, spec map[string]any) map[string]any {
	return map[string]any{"apiVersion": "example.com/v1", "kind": "Kind" + plural, "metadata": map[string]any{"name": name}, "spec": spec}
}

func post(path string, object map[string]any) {
	body, err := json.Marshal(object)
	must(err)
	resp, err := metrics.Post(*host+path, "application/json", bytes.NewReader(body))
	must(err)
	answer, _ := io.ReadAll(resp.Body)
	resp.Body.Close()
	if resp.StatusCode >= 300 && resp.StatusCode != 409 {
		panic(string(answer))
	}
}

// define creates a schemaless CustomResourceDefinition and returns its collection URL.
func define(plural string) string {
	schema := map[string]any{"openAPIV3Schema": map[string]any{"type": "object", "x-kubernetes-preserve-unknown-fields": true}}
	post("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", map[string]any{"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": map[string]any{"name": plural + ".example.com"},
		"spec": map[string]any{"group": "example.com", "scope": "Namespaced", "names": map[string]any{"plural": plural, "kind": "Kind" + plural},
			"versions": []any{map[string]any{"name": "v1", "served": true, "storage": true, "schema": schema}}}})
	time.Sleep(5 * time.Second)
	return "/apis/example.com/v1/" + plural
}
