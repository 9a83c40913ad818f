// Makes a kubelet's requests for its pods. No container runs, and no pod is ever deleted. The
// runtime has the model's default times, so only the control plane is compared.

package main

import (
	"encoding/json"
	"fmt"
	"math"
	"math/rand"
	"sync"
	"time"

	core "k8s.io/api/core/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	tokenRefresh = 48 * time.Minute
	// The kubelet checks a pod's volumes at this interval, and lists containers each second.
	volumePoll, relist = 300 * time.Millisecond, time.Second
	// The sigma of the lognormal distributions of the runtime's times.
	sigma = 0.45
)

// The median time of each step of a start, and the Event that ends it.
var steps = []struct {
	median time.Duration
	reason string
}{
	{340 * time.Millisecond, "Pulled"},
	{25 * time.Millisecond, "Created"},
	{170 * time.Millisecond, "Started"},
}

func sleepAbout(median time.Duration) {
	time.Sleep(time.Duration(float64(median) * math.Exp(sigma*rand.NormFloat64())))
}

func collectionOf(pod core.ObjectReference, resource string) string {
	return "/api/v1/namespaces/" + pod.Namespace + "/" + resource
}

func (k *kubelet) onPod(object any) {
	seen := object.(*core.Pod)
	if k.knownPods[seen.UID] {
		return
	}
	k.knownPods[seen.UID] = true
	pod := core.ObjectReference{
		APIVersion: "v1",
		Kind:       "Pod",
		Namespace:  seen.Namespace,
		Name:       seen.Name,
		UID:        seen.UID,
		FieldPath:  "spec.containers{main}",
	}
	if seen.Status.Phase != core.PodRunning {
		go k.startPod(pod)
		return
	}
	k.watchRootCA(pod, false)
	time.AfterFunc(within(tokenRefresh), func() { k.fetchToken(pod) })
}

// watchRootCA returns when the ConfigMap of the pod's projected volume has been listed.
func (k *kubelet) watchRootCA(pod core.ObjectReference, isNew bool) {
	once, _ := k.rootCAs.LoadOrStore(pod.Namespace, new(sync.Once))
	once.(*sync.Once).Do(func() {
		k.inform(informer{
			path:     collectionOf(pod, "configmaps"),
			fields:   "metadata.name=kube-root-ca.crt",
			minWatch: 30 * time.Minute,
			isNew:    isNew,
		})
	})
}

// fetchToken retries with the back-off of a failed mount.
func (k *kubelet) fetchToken(pod core.ObjectReference) {
	bound := object{"apiVersion": "v1", "kind": "Pod", "name": pod.Name, "uid": pod.UID}
	spec := object{"expirationSeconds": 3607, "boundObjectRef": bound}
	body := must(json.Marshal(object{"spec": spec}))
	for pause := time.Second / 2; ; pause *= 2 {
		request := k.decoding.Post().AbsPath(collectionOf(pod, "serviceaccounts/default/token"))
		if succeeds(request.SetHeader("Content-Type", "application/json").Body(body)) {
			break
		}
		time.Sleep(pause)
	}
	time.AfterFunc(tokenRefresh, func() { k.fetchToken(pod) })
}

func (k *kubelet) startPod(pod core.ObjectReference) {
	began := time.Now()
	go k.setPodStatus(pod, false)
	go k.watchRootCA(pod, true)
	sleepAbout(100 * time.Millisecond)
	k.fetchToken(pod)
	k.watchRootCA(pod, true)
	time.Sleep(volumePoll - time.Since(began)%volumePoll)
	for _, step := range steps {
		sleepAbout(step.median)
		go k.sendEvent(pod, step.reason)
	}
	time.Sleep(within(relist))
	k.setPodStatus(pod, true)
}

func (k *kubelet) sendEvent(pod core.ObjectReference, reason string) {
	k.eventLock.Lock()
	defer k.eventLock.Unlock()
	name := fmt.Sprintf("%s.%x", pod.Name, time.Now().UnixNano())
	event := &core.Event{
		ObjectMeta:          meta.ObjectMeta{Name: name},
		InvolvedObject:      pod,
		Reason:              reason,
		Message:             reason + " container main",
		Type:                core.EventTypeNormal,
		Count:               1,
		FirstTimestamp:      meta.Now(),
		LastTimestamp:       meta.Now(),
		Source:              core.EventSource{Component: "kubelet", Host: k.name},
		ReportingController: "kubelet",
		ReportingInstance:   k.name,
	}
	k.decoding.Post().AbsPath(collectionOf(pod, "events")).Body(event).Do(forever)
}

func podStatus(isRunning bool) object {
	now, ready := timestamp(), core.ConditionFalse
	container := object{"name": "main", "image": "registry.example/app:1", "ready": isRunning}
	status := object{
		"phase":             core.PodPending,
		"hostIP":            "10.0.0.1",
		"hostIPs":           []object{{"ip": "10.0.0.1"}},
		"startTime":         now,
		"containerStatuses": []object{container},
	}
	container["state"] = object{"waiting": object{"reason": "ContainerCreating"}}
	if isRunning {
		// All addresses have the same length, so that the rig can replace them in stored pods.
		ip := fmt.Sprintf("10.%d.%d.%d", 200+rand.Intn(50), 100+rand.Intn(150), 100+rand.Intn(150))
		ready = core.ConditionTrue
		status["phase"], status["podIP"], status["podIPs"] = core.PodRunning, ip, []object{{"ip": ip}}
		container["started"] = true
		container["containerID"] = fmt.Sprintf("containerd://%064d", rand.Int63())
		container["imageID"] = fmt.Sprintf("registry.example/app@sha256:%064d", rand.Int63())
		container["state"] = object{"running": object{"startedAt": now}}
	}
	conditions := []object{{"type": "Initialized", "status": "True", "lastTransitionTime": now}}
	for _, kind := range []string{"PodReadyToStartContainers", "ContainersReady", "Ready"} {
		condition := object{"type": kind, "status": ready, "lastTransitionTime": now}
		conditions = append(conditions, condition)
	}
	status["conditions"] = conditions
	return status
}

type unsentStatus struct {
	patch     object
	isRunning bool
}

func (k *kubelet) setPodStatus(pod core.ObjectReference, isRunning bool) {
	patch := object{"metadata": object{"uid": pod.UID}, "status": podStatus(isRunning)}
	k.unsent.Store(collectionOf(pod, "pods/"+pod.Name), &unsentStatus{patch, isRunning})
	k.sendPodStatuses()
}

// sendPodStatuses follows the status manager, which reads a pod before it patches it.
func (k *kubelet) sendPodStatuses() {
	k.statusLock.Lock()
	defer k.statusLock.Unlock()
	for key, value := range k.unsent.Range {
		path, status := key.(string), value.(*unsentStatus)
		if succeeds(k.get(path)) && succeeds(k.patchStatus(path, status.patch)) {
			k.unsent.CompareAndDelete(key, value)
			if status.isRunning {
				count("podsStarted")
			}
		}
	}
}
