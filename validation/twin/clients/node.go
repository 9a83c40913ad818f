// Imitates nodes. Each has a kubelet with its own identity and connection, and a kube-proxy with
// another connection. The Lease controller is the kubelet's own, with its default timers.

package main

import (
	"context"
	"encoding/json"
	"net"
	"sync"
	"sync/atomic"
	"time"

	core "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	coordination "k8s.io/client-go/kubernetes/typed/coordination/v1"
	"k8s.io/client-go/rest"
	"k8s.io/component-helpers/apimachinery/lease"
	"k8s.io/utils/clock"
)

const (
	heartbeat    = 10 * time.Second
	jitter       = 0.04
	leaseSeconds = 40
	statusPeriod = 5 * time.Minute
	statusTries  = 5
	// More nodes at a time would overload the server during the set-up.
	connectingMax = 12
)

type node struct {
	Name, Token string
	// Address is the source of its connections. Thousands of nodes need more than one has ports.
	Address net.IP
}

type kubelet struct {
	api
	name       string
	isNotReady atomic.Bool
	knownPods  map[types.UID]bool
	// rootCAs has a sync.Once by namespace, and unsent a status patch by the path of its pod.
	rootCAs, unsent sync.Map
	// A kubelet sends one pod status and one Event at a time.
	statusLock, eventLock sync.Mutex
}

func startNodes(nodes []node) {
	turns := make(chan bool, connectingMax)
	for _, one := range nodes {
		turns <- true
		go func() {
			one.start()
			report("ready", one.Name, 0, nil)
			<-turns
		}()
	}
}

func (n node) dial(ctx context.Context, network, address string) (net.Conn, error) {
	dialer := newDialer()
	if n.Address != nil {
		dialer.LocalAddr = &net.TCPAddr{IP: n.Address}
	}
	connection, err := dialer.DialContext(ctx, network, address)
	if err == nil {
		count("connections")
	}
	return connection, err
}

// start returns when all informers have synced.
func (n node) start() {
	const notHeadless = "spec.clusterIP!=None"
	own := "metadata.name=" + n.Name
	user := subject{User: "system:node:" + n.Name, Groups: []string{"system:nodes"}}
	process := newProcess(n.Token, user, n.dial)
	k := &kubelet{api: process.api(), name: n.Name, knownPods: map[types.UID]bool{}}
	k.inform(informer{path: "/api/v1/nodes", fields: own, onObject: k.onNode})
	go k.renewLease(process)
	go k.reportStatuses()
	k.inform(informer{path: "/api/v1/pods", fields: "spec.nodeName=" + n.Name, onObject: k.onPod})
	k.inform(informer{path: "/api/v1/services", fields: notHeadless})
	k.inform(informer{path: "/apis/storage.k8s.io/v1/csidrivers"})
	k.inform(informer{path: "/apis/node.k8s.io/v1/runtimeclasses"})

	proxy := newProcess(plan.ProxyToken, subject{}, n.dial).api()
	proxy.inform(informer{path: "/api/v1/nodes", fields: own})
	proxy.inform(informer{
		path:   "/api/v1/services",
		labels: "!service.kubernetes.io/service-proxy-name",
		fields: notHeadless,
	})
	proxy.inform(informer{
		path:   "/apis/discovery.k8s.io/v1/endpointslices",
		labels: "!service.kubernetes.io/headless",
	})
}

// leasesOnly is the part of a clientset that the Lease controller uses.
type leasesOnly struct {
	kubernetes.Interface
	leases coordination.CoordinationV1Interface
}

func (c leasesOnly) CoordinationV1() coordination.CoordinationV1Interface { return c.leases }

func (k *kubelet) renewLease(p process) {
	config := rest.CopyConfig(p.config)
	config.ContentType = runtime.ContentTypeProtobuf
	leases := must(coordination.NewForConfigAndClient(config, p.httpClient(heartbeat)))
	client := leasesOnly{leases: leases}
	onFailures := func() { utilnet.CloseIdleConnectionsFor(p.transport) }
	time.Sleep(within(heartbeat))
	lease.NewController(clock.RealClock{}, client, k.name, leaseSeconds, onFailures,
		heartbeat, k.name, core.NamespaceNodeLease, nil).Run(forever)
}

func (k *kubelet) onNode(object any) {
	for _, condition := range object.(*core.Node).Status.Conditions {
		if condition.Type != core.NodeReady {
			continue
		}
		isNotReady := condition.Status != core.ConditionTrue
		if wasNotReady := k.isNotReady.Swap(isNotReady); isNotReady && !wasNotReady {
			count("notReady")
		}
	}
}

type object = map[string]any

func (a api) get(path string) *rest.Request {
	return a.decoding.Get().AbsPath(path)
}

func (a api) patchStatus(path string, patch object) *rest.Request {
	request := a.decoding.Patch(types.StrategicMergePatchType).AbsPath(path, "status")
	return request.Body(must(json.Marshal(patch)))
}

func succeeds(request *rest.Request) bool {
	return request.Do(forever).Error() == nil
}

func timestamp() string {
	return time.Now().UTC().Format(time.RFC3339)
}

// reportStatuses is the kubelet's periodic work: the node's status, and pod statuses that failed.
func (k *kubelet) reportStatuses() {
	due := time.Now().Add(within(statusPeriod))
	for time.Sleep(within(heartbeat)); ; time.Sleep(wait.Jitter(heartbeat, jitter)) {
		go k.sendPodStatuses()
		if (k.isNotReady.Load() || time.Now().After(due)) && k.sendNodeStatus() {
			due = time.Now().Add(statusPeriod)
		}
	}
}

// sendNodeStatus follows `updateNodeStatus`: each try but the first reads the Node.
func (k *kubelet) sendNodeStatus() bool {
	path := "/api/v1/nodes/" + k.name
	conditions := []object{{"type": "Ready", "status": "True", "lastHeartbeatTime": timestamp()}}
	for _, kind := range []string{"MemoryPressure", "DiskPressure", "PIDPressure"} {
		condition := object{"type": kind, "status": "False", "lastHeartbeatTime": timestamp()}
		conditions = append(conditions, condition)
	}
	patch := object{"status": object{"conditions": conditions}}
	for try := range statusTries {
		isKnown := try == 0 || succeeds(k.get(path).Timeout(heartbeat))
		if isKnown && succeeds(k.patchStatus(path, patch).Timeout(heartbeat)) {
			return true
		}
	}
	return false
}
