// Creates the prerequisites of measured pods: volumes, devices, full nodes and disruption budgets.
package main

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	resourcev1 "k8s.io/api/resource/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/kubernetes"
	"k8s.io/utils/ptr"
)

const driver = "driver.example"

var anew = metav1.CreateOptions{}
var gigabyte = corev1.ResourceList{"storage": resource.MustParse("1Gi")}
var once = []corev1.PersistentVolumeAccessMode{"ReadWriteOnce"}

func made[T any](object T, err error) T {
	must(err)
	return object
}

func named(prefix string, i int) metav1.ObjectMeta {
	return metav1.ObjectMeta{Name: fmt.Sprintf("%s-%d", prefix, i)}
}

type surroundings struct {
	cs                             *kubernetes.Clientset
	ns                             string
	nodes, pods, existing, budgets int
}

// prepare creates the prerequisites in a fresh cluster. The returned function makes a pod use them.
func (s surroundings) prepare(kind string) func(i int, p *corev1.Pod) {
	switch kind {
	case "bound", "unbound":
		s.storage(kind == "bound")
		return func(i int, p *corev1.Pod) { mount(p, s.existing+i) }
	case "device":
		s.devices()
		return func(i int, p *corev1.Pod) {
			p.Spec.ResourceClaims = []corev1.PodResourceClaim{{Name: "d", ResourceClaimName: ptr.To(named("claim", i).Name)}}
		}
	case "preempting", "full":
		share := s.fill()
		return func(i int, p *corev1.Pod) {
			p.Spec.Containers[0].Resources.Requests = share
			if kind == "preempting" {
				p.Spec.PriorityClassName = "high-0"
			}
		}
	}
	return func(int, *corev1.Pod) {}
}

func (s surroundings) runningPod(i int) *corev1.Pod {
	p := &corev1.Pod{ObjectMeta: named("base", i), Spec: corev1.PodSpec{NodeName: named("fake", i%s.nodes).Name, TerminationGracePeriodSeconds: ptr.To[int64](0), Containers: []corev1.Container{{Name: "c", Image: "registry.example/app:1"}}}}
	p.Labels = map[string]string{"app": "base"}
	return p
}

func mount(p *corev1.Pod, i int) {
	p.Spec.Volumes = []corev1.Volume{{Name: "v", VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: named("claim", i).Name}}}}
}

// storage creates CSINodes with attach limits, and an attached volume for each existing pod.
func (s surroundings) storage(bound bool) {
	core, storage := s.cs.CoreV1(), s.cs.StorageV1()
	class := made(storage.StorageClasses().Create(ctx, &storagev1.StorageClass{ObjectMeta: named("class", 0), Provisioner: driver, VolumeBindingMode: ptr.To(storagev1.VolumeBindingWaitForFirstConsumer)}, anew))
	each(s.nodes, 16, func(i int) {
		drivers := []storagev1.CSINodeDriver{{Name: driver, NodeID: fmt.Sprint(i), Allocatable: &storagev1.VolumeNodeResources{Count: ptr.To[int32](39)}}}
		made(storage.CSINodes().Create(ctx, &storagev1.CSINode{ObjectMeta: named("fake", i), Spec: storagev1.CSINodeSpec{Drivers: drivers}}, anew))
	})
	each(s.existing+s.pods, 16, func(i int) {
		volume := named("volume", i)
		claim := &corev1.PersistentVolumeClaim{ObjectMeta: named("claim", i), Spec: corev1.PersistentVolumeClaimSpec{AccessModes: once, StorageClassName: &class.Name, Resources: corev1.VolumeResourceRequirements{Requests: gigabyte}}}
		if bound || i < s.existing {
			source := corev1.PersistentVolumeSource{CSI: &corev1.CSIPersistentVolumeSource{Driver: driver, VolumeHandle: volume.Name}}
			made(core.PersistentVolumes().Create(ctx, &corev1.PersistentVolume{ObjectMeta: volume, Spec: corev1.PersistentVolumeSpec{AccessModes: once, StorageClassName: class.Name, Capacity: gigabyte, PersistentVolumeSource: source, ClaimRef: &corev1.ObjectReference{Namespace: s.ns, Name: claim.Name}}}, anew))
			claim.Spec.VolumeName = volume.Name
			claim.Annotations = map[string]string{"pv.kubernetes.io/bind-completed": "yes"}
		}
		made(core.PersistentVolumeClaims(s.ns).Create(ctx, claim, anew))
		if i >= s.existing {
			return
		}
		p := s.runningPod(i)
		mount(p, i)
		made(core.Pods(s.ns).Create(ctx, p, anew))
		made(storage.VolumeAttachments().Create(ctx, &storagev1.VolumeAttachment{ObjectMeta: volume, Spec: storagev1.VolumeAttachmentSpec{Attacher: driver, NodeName: p.Spec.NodeName, Source: storagev1.VolumeAttachmentSource{PersistentVolumeName: &volume.Name}}}, anew))
	})
}

// devices creates ten devices per node, with as many attributes as a GPU, and a claim per pod.
func (s surroundings) devices() {
	api := s.cs.ResourceV1()
	selectors := []resourcev1.DeviceSelector{{CEL: &resourcev1.CELDeviceSelector{Expression: fmt.Sprintf("device.driver == %q", driver)}}}
	class := made(api.DeviceClasses().Create(ctx, &resourcev1.DeviceClass{ObjectMeta: named("class", 0), Spec: resourcev1.DeviceClassSpec{Selectors: selectors}}, anew))
	attributes := map[resourcev1.QualifiedName]resourcev1.DeviceAttribute{}
	for a := range 12 {
		attributes[resourcev1.QualifiedName(fmt.Sprint("attribute", a))] = resourcev1.DeviceAttribute{StringValue: ptr.To("value")}
	}
	each(s.nodes, 16, func(i int) {
		node := named("fake", i)
		spec := resourcev1.ResourceSliceSpec{Driver: driver, NodeName: &node.Name, Pool: resourcev1.ResourcePool{Name: node.Name, ResourceSliceCount: 1}}
		for d := range 10 {
			spec.Devices = append(spec.Devices, resourcev1.Device{Name: named("device", d).Name, Attributes: attributes})
		}
		made(api.ResourceSlices().Create(ctx, &resourcev1.ResourceSlice{ObjectMeta: node, Spec: spec}, anew))
	})
	each(s.pods, 16, func(i int) {
		requests := []resourcev1.DeviceRequest{{Name: "r", Exactly: &resourcev1.ExactDeviceRequest{DeviceClassName: class.Name}}}
		made(api.ResourceClaims(s.ns).Create(ctx, &resourcev1.ResourceClaim{ObjectMeta: named("claim", i), Spec: resourcev1.ResourceClaimSpec{Devices: resourcev1.DeviceClaim{Requests: requests}}}, anew))
	})
}

// fill creates equal pods that request all CPU, and disruption budgets that do not select them.
func (s surroundings) fill() corev1.ResourceList {
	share := corev1.ResourceList{"cpu": *resource.NewMilliQuantity(int64(64000*s.nodes/s.existing), resource.DecimalSI)}
	made(s.cs.SchedulingV1().PriorityClasses().Create(ctx, &schedulingv1.PriorityClass{ObjectMeta: named("high", 0), Value: 10}, anew))
	each(s.existing, 16, func(i int) {
		p := s.runningPod(i)
		p.Spec.Containers[0].Resources.Requests = share
		made(s.cs.CoreV1().Pods(s.ns).Create(ctx, p, anew))
	})
	each(s.budgets, 16, func(i int) {
		meta := named("other", i)
		spec := policyv1.PodDisruptionBudgetSpec{MaxUnavailable: ptr.To(intstr.FromInt32(1)), Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": meta.Name}}}
		made(s.cs.PolicyV1().PodDisruptionBudgets(s.ns).Create(ctx, &policyv1.PodDisruptionBudget{ObjectMeta: meta, Spec: spec}, anew))
	})
	return share
}
