// Command operator is an ordinary controller-runtime operator for one custom kind. Its flags take
// the declaration of an operator in a scenario. validation/twin/kubernetes/operators.ts sets them.
package main

import (
	"context"
	"encoding/json"
	"flag"
	"log"
	"reflect"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
	metrics "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
)

type object = unstructured.Unstructured

var (
	kind         = flag.String("for", "", "apiVersion and kind, as JSON")
	workers      = flag.Int("workers", 1, "reconciles that run at once")
	qps          = flag.Float64("qps", -1, "rate limit of the client; -1: none")
	burst        = flag.Int("burst", 1, "burst of that limit")
	workTime     = flag.Duration("time", 0, "time of a reconcile besides its API calls")
	requeueAfter = flag.Duration("requeue-after", 0, "time until the next reconcile; 0: never")
	statusMode   = flag.String("status", "onChange", "onChange, always or never")
	generation   = flag.Bool("generation", false, "ignore updates that keep the generation")
	gets, owns   []string
)

// parse reads a manifest, in which $(OWNER) stands for the name of the reconciled object.
func parse(manifest string, owner client.ObjectKey) *object {
	parsed := &object{}
	must(json.Unmarshal([]byte(strings.ReplaceAll(manifest, "$(OWNER)", owner.Name)), parsed))
	parsed.SetNamespace(owner.Namespace)
	return parsed
}

func isReady(child *object) bool {
	number := func(path ...string) int64 {
		value, _, _ := unstructured.NestedInt64(child.Object, path...)
		return value
	}
	switch child.GetKind() {
	case "Deployment":
		return number("status", "observedGeneration") == child.GetGeneration() &&
			number("status", "availableReplicas") == number("spec", "replicas")
	case "Job":
		_, isComplete, _ := unstructured.NestedString(child.Object, "status", "completionTime")
		return isComplete
	}
	return true
}

type reconciler struct {
	client.Client
	uncached client.Reader
}

func (r reconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	key := request.NamespacedName
	owner := parse(*kind, key)
	if err := r.Get(ctx, key, owner); err != nil || owner.GetDeletionTimestamp() != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	}
	time.Sleep(*workTime)
	for _, manifest := range gets {
		err := r.uncached.Get(ctx, key, parse(manifest, key))
		if client.IgnoreNotFound(err) != nil {
			return ctrl.Result{}, err
		}
	}
	ready, err := r.createChildren(ctx, owner)
	if err == nil {
		err = r.writeStatus(ctx, owner, ready)
	}
	if err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{RequeueAfter: *requeueAfter}, nil
}

// createChildren creates the missing children, and counts the ready ones.
func (r reconciler) createChildren(ctx context.Context, owner *object) (ready int, err error) {
	for _, manifest := range owns {
		child := parse(manifest, client.ObjectKeyFromObject(owner))
		err := r.Get(ctx, client.ObjectKeyFromObject(child), child)
		if errors.IsNotFound(err) {
			must(ctrl.SetControllerReference(owner, child, r.Scheme()))
			err = client.IgnoreAlreadyExists(r.Create(ctx, child))
		} else if err == nil && isReady(child) {
			ready++
		}
		if err != nil {
			return 0, err
		}
	}
	return ready, nil
}

func (r reconciler) writeStatus(ctx context.Context, owner *object, ready int) error {
	status := map[string]any{
		"observedGeneration": owner.GetGeneration(),
		"readyChildren":      int64(ready),
		"state":              "Progressing",
	}
	if ready == len(owns) {
		status["state"] = "Ready"
	}
	if *statusMode == "always" {
		status["reconciledAt"] = time.Now().Format(time.RFC3339Nano)
	}
	if *statusMode == "never" || reflect.DeepEqual(owner.Object["status"], status) {
		return nil
	}
	owner.Object["status"] = status
	return client.IgnoreNotFound(r.Status().Update(ctx, owner))
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func appendTo(list *[]string) func(string) error {
	return func(value string) error {
		*list = append(*list, value)
		return nil
	}
}

func main() {
	flag.Func("get", "a kind that each reconcile reads from the API server", appendTo(&gets))
	flag.Func("owns", "the manifest of a child, as JSON", appendTo(&owns))
	flag.Parse()
	ctrl.SetLogger(zap.New())
	config := ctrl.GetConfigOrDie()
	config.QPS, config.Burst = float32(*qps), *burst
	manager, err := ctrl.NewManager(config, ctrl.Options{
		Metrics: metrics.Options{BindAddress: "0"},
		Client:  client.Options{Cache: &client.CacheOptions{Unstructured: true}},
	})
	must(err)
	var triggers []predicate.Predicate
	if *generation {
		triggers = append(triggers, predicate.GenerationChangedPredicate{})
	}
	watches := ctrl.NewControllerManagedBy(manager).
		For(parse(*kind, client.ObjectKey{}), builder.WithPredicates(triggers...)).
		WithOptions(controller.Options{MaxConcurrentReconciles: *workers})
	watched := map[string]bool{}
	for _, manifest := range owns {
		if child := parse(manifest, client.ObjectKey{}); !watched[child.GetKind()] {
			watched[child.GetKind()] = true
			watches = watches.Owns(child)
		}
	}
	must(watches.Complete(reconciler{manager.GetClient(), manager.GetAPIReader()}))
	must(manager.Start(ctrl.SetupSignalHandler()))
}
