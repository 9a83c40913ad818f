// Benchmarks single steps of a scheduling cycle, using kube-scheduler 1.36 code without a cluster.
package main

import (
	"fmt"
	"runtime"
	"syscall"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/klog/v2"
	"k8s.io/kubernetes/pkg/scheduler/apis/config"
	"k8s.io/kubernetes/pkg/scheduler/backend/cache"
	"k8s.io/kubernetes/pkg/scheduler/framework"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/feature"
	"k8s.io/kubernetes/pkg/scheduler/framework/plugins/noderesources"
	"k8s.io/kubernetes/pkg/scheduler/metrics"
)

const gpu = "nvidia.com/gpu"

func nodeOf(i int) *corev1.Node {
	node := &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: fmt.Sprint("node-", i)}}
	node.Labels = map[string]string{corev1.LabelHostname: node.Name}
	node.Status.Allocatable = corev1.ResourceList{"cpu": resource.MustParse("64"), "pods": resource.MustParse("110"), gpu: resource.MustParse("8")}
	return node
}

func podOf(kind string, i, node int) *corev1.Pod {
	name := fmt.Sprint("pod-", i)
	requests := corev1.ResourceList{"cpu": resource.MustParse("100m")}
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: name, Namespace: "default", UID: types.UID(name)}}
	pod.Spec = corev1.PodSpec{NodeName: fmt.Sprint("node-", node), Containers: []corev1.Container{{Resources: corev1.ResourceRequirements{Requests: requests}}}}
	switch kind {
	case "claim":
		claim := &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "data-" + name}
		pod.Spec.Volumes = []corev1.Volume{{VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: claim}}}
	case "term":
		terms := []corev1.PodAffinityTerm{{TopologyKey: corev1.LabelHostname}}
		pod.Spec.Affinity = &corev1.Affinity{PodAntiAffinity: &corev1.PodAntiAffinity{RequiredDuringSchedulingIgnoredDuringExecution: terms}}
	case "extended":
		requests[gpu] = resource.MustParse("1")
	}
	return pod
}

func check(b *testing.B, err error) {
	if err != nil {
		b.Fatal(err)
	}
}

// timed measures this thread's CPU time until the returned function is called. That excludes
// waiting for a core, and garbage collection on other threads.
func timed(b *testing.B) func() {
	runtime.LockOSThread()
	used := func() int64 {
		var usage syscall.Rusage
		check(b, syscall.Getrusage(syscall.RUSAGE_THREAD, &usage))
		return usage.Utime.Nano() + usage.Stime.Nano()
	}
	before := used()
	return func() { b.ReportMetric(float64(used()-before)/1000/float64(b.N), "cpu-us/op") }
}

// clusterOf builds a scheduler cache with `claims` pods, each with a PVC, placed round-robin.
func clusterOf(b *testing.B, nodes, claims int) (cache.Cache, *cache.Snapshot) {
	metrics.Register()
	all, snapshot := cache.New(b.Context(), nil, false), cache.NewEmptySnapshot()
	for i := range nodes {
		all.AddNode(klog.Background(), nodeOf(i))
	}
	for i := range claims {
		check(b, all.AddPod(klog.Background(), podOf("claim", i, i%nodes)))
	}
	check(b, all.UpdateSnapshot(klog.Background(), snapshot))
	return all, snapshot
}

// BenchmarkSnapshot measures a snapshot update after a pod or node is added or removed.
func BenchmarkSnapshot(b *testing.B) {
	for _, row := range []struct {
		kind          string
		nodes, claims int
	}{
		{"plain", 5000, 7500}, {"term", 1000, 0}, {"term", 5000, 0}, {"node", 1000, 0}, {"node", 5000, 0},
		{"claim", 1000, 4000}, {"claim", 5000, 2000}, {"claim", 5000, 7500}, {"claim", 5000, 30000}, {"claim", 5000, 140000},
	} {
		b.Run(fmt.Sprintf("%s/%d/%d", row.kind, row.nodes, row.claims), func(b *testing.B) {
			all, snapshot := clusterOf(b, row.nodes, row.claims)
			log, pod, node := klog.Background(), podOf(row.kind, -1, 0), nodeOf(-1)
			defer timed(b)()
			for comes := true; b.Loop(); comes = !comes {
				switch {
				case row.kind == "node" && comes:
					all.AddNode(log, node)
				case row.kind == "node":
					check(b, all.RemoveNode(log, node))
				case comes:
					check(b, all.AddPod(log, pod))
				default:
					check(b, all.RemovePod(log, pod))
				}
				check(b, all.UpdateSnapshot(log, snapshot))
			}
		})
	}
}

// BenchmarkFit measures the NodeResourcesFit filter over all nodes, with one worker.
func BenchmarkFit(b *testing.B) {
	for _, kind := range []string{"plain", "extended"} {
		b.Run(kind+"/5000/0", func(b *testing.B) {
			_, snapshot := clusterOf(b, 5000, 0)
			nodes, _ := snapshot.NodeInfos().List()
			args := &config.NodeResourcesFitArgs{ScoringStrategy: &config.ScoringStrategy{Type: config.LeastAllocated}}
			plugin, err := noderesources.NewFit(b.Context(), args, nil, feature.Features{})
			check(b, err)
			fit, state, pod := plugin.(*noderesources.Fit), framework.NewCycleState(), podOf(kind, 0, 0)
			fit.PreFilter(b.Context(), state, pod, nodes)
			defer timed(b)()
			for b.Loop() {
				for _, node := range nodes {
					check(b, fit.Filter(b.Context(), state, pod, node).AsError())
				}
			}
		})
	}
}
