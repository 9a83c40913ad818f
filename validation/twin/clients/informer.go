// Runs a node's informers with client-go's reflector, but without a cache.

package main

import (
	"math/rand"
	"net/url"
	"sync"
	"time"

	core "k8s.io/api/core/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
)

// An api has two clients on one connection. A clientset would take much more memory per node.
type api struct{ decoding, skimming *rest.RESTClient }

func (p process) api() api {
	with := func(negotiator runtime.ClientNegotiator) *rest.RESTClient {
		content := rest.ClientContentConfig{
			ContentType:  runtime.ContentTypeProtobuf,
			GroupVersion: core.SchemeGroupVersion,
			Negotiator:   negotiator,
		}
		server := must(url.Parse(plan.Server))
		return must(rest.NewRESTClient(server, "", content, nil, p.httpClient(0)))
	}
	full := runtime.NewClientNegotiator(scheme.Codecs.WithoutConversion(), core.SchemeGroupVersion)
	return api{with(full), with(skimmer{ClientNegotiator: full})}
}

type informer struct {
	path, labels, fields string
	// onObject gets each new or changed object. Without it, objects are skimmed.
	onObject func(any)
	// minWatch is the reflector's MinWatchTimeout. Its default is 5 minutes.
	minWatch time.Duration
	// Without isNew, the informer stands for one that began long ago. Its first watch then ends
	// early, and a skimmed first list selects nothing, which shortens the set-up.
	isNew bool
}

// store passes objects on, and keeps none.
type store struct {
	onObject func(any)
	onSynced func()
}

func (s store) Add(object any) error { return s.Update(object) }
func (store) Delete(any) error       { return nil }
func (store) Resync() error          { return nil }

func (s store) Update(object any) error {
	if s.onObject != nil {
		s.onObject(object)
	}
	return nil
}

func (s store) Replace(objects []any, _ string) error {
	for _, object := range objects {
		s.Update(object)
	}
	s.onSynced()
	return nil
}

type countedWatch struct {
	watch.Interface
	onStop func()
}

func (w countedWatch) Stop() {
	w.onStop()
	w.Interface.Stop()
}

func (i *informer) request(client *rest.RESTClient, options meta.ListOptions) *rest.Request {
	options.FieldSelector = i.fields
	if options.LabelSelector == "" {
		options.LabelSelector = i.labels
	}
	request := client.Get().AbsPath(i.path)
	return request.SpecificallyVersionedParams(&options, meta.ParameterCodec, meta.SchemeGroupVersion)
}

func (i *informer) list(client *rest.RESTClient, options meta.ListOptions) (runtime.Object, error) {
	if i.onObject != nil {
		return i.request(client, options).Do(forever).Get()
	}
	if !i.isNew {
		options.LabelSelector = "nothing"
	}
	// With this header, Go does not decompress the body.
	result := i.request(client, options).SetHeader("Accept-Encoding", "gzip").Do(forever)
	body, err := result.Raw()
	if err != nil {
		return nil, result.Error()
	}
	list := &meta.PartialObjectMetadataList{}
	list.ResourceVersion = listVersion(body)
	return list, nil
}

func (i *informer) watch(
	client *rest.RESTClient, options meta.ListOptions,
) (watch.Interface, error) {
	// client-go treats a watch that ends within a second as a failure.
	const secondsMin = 3
	options.Watch = true
	if !i.isNew {
		*options.TimeoutSeconds = secondsMin + rand.Int63n(*options.TimeoutSeconds)
		i.isNew = true
	}
	timeout := time.Duration(*options.TimeoutSeconds) * time.Second
	opened, err := i.request(client, options).Timeout(timeout).Watch(forever)
	if err != nil {
		return nil, err
	}
	openWatches.Add(1)
	return countedWatch{opened, sync.OnceFunc(func() { openWatches.Add(-1) })}, nil
}

// inform lists and watches forever. It returns after the first list.
func (a api) inform(i informer) {
	client := a.decoding
	if i.onObject == nil {
		client = a.skimming
	}
	source := &cache.ListWatch{
		ListFunc:  func(o meta.ListOptions) (runtime.Object, error) { return i.list(client, o) },
		WatchFunc: func(o meta.ListOptions) (watch.Interface, error) { return i.watch(client, o) },
	}
	synced := make(chan bool)
	sink := store{i.onObject, sync.OnceFunc(func() { close(synced) })}
	options := cache.ReflectorOptions{Name: i.path, MinWatchTimeout: i.minWatch}
	go cache.NewReflectorWithOptions(source, nil, sink, options).RunWithContext(forever)
	<-synced
}
