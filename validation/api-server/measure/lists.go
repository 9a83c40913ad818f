// Measures the cost of a LIST served from etcd. Fills a namespace, lists it repeatedly with one
// client, and prints rows of data/lists.csv. Needs only Go and the servers from serve.sh.
package main

import (
	"bytes"
	"crypto/tls"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"path/filepath"
	"sort"
	"strconv"
	"strings"
	"sync"
	"time"
)

type object = map[string]any

var client *http.Client

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// call sends a request and returns the size of its uncompressed protobuf response.
func call(method, path string, body object) int64 {
	var text []byte
	if body != nil {
		text, _ = json.Marshal(body)
	}
	request, err := http.NewRequest(method, "https://127.0.0.1:16443/api/v1"+path, bytes.NewReader(text))
	must(err)
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("Accept", "application/vnd.kubernetes.protobuf")
	response, err := client.Do(request)
	must(err)
	defer response.Body.Close()
	size, err := io.Copy(io.Discard, response.Body)
	must(err)
	if response.StatusCode >= 300 {
		log.Fatalf("%s %s: %s", method, path, response.Status)
	}
	return size
}

// cpu returns the CPU time of all threads of the process in a PID file.
func cpu(pidFile string) time.Duration {
	pid, err := os.ReadFile(pidFile)
	must(err)
	threads, _ := filepath.Glob("/proc/" + strings.TrimSpace(string(pid)) + "/task/*/schedstat")
	var sum time.Duration
	for _, thread := range threads {
		if text, err := os.ReadFile(thread); err == nil {
			ns, _ := strconv.ParseInt(strings.Fields(string(text))[0], 10, 64)
			sum += time.Duration(ns)
		}
	}
	return sum
}

// made builds a ConfigMap with `fill` bytes, or a pod like main.go's with `fill` env variables.
func made(resource string, index, fill int) object {
	meta := object{"name": fmt.Sprint("o-", index), "labels": object{"app": "load"}}
	if resource == "configmaps" {
		return object{"metadata": meta, "data": object{"text": strings.Repeat("v", fill)}}
	}
	env := make([]object, fill)
	for i := range env {
		env[i] = object{"name": fmt.Sprint("SETTING_", i), "value": strings.Repeat("v", 40)}
	}
	resources := object{"requests": object{"cpu": "100m", "memory": "200Mi"}}
	container := object{"name": "c", "image": "registry.example/app:1", "resources": resources, "env": env}
	return object{"metadata": meta, "spec": object{"containers": []object{container}}}
}

func main() {
	resource := flag.String("resource", "configmaps", "or pods")
	count := flag.Int("count", 1000, "objects")
	fill := flag.Int("fill", 1000, "bytes of text; variables of a pod")
	lists := flag.Int("lists", 15, "that are measured")
	flag.Parse()
	key, err := tls.LoadX509KeyPair("pki/admin.crt", "pki/admin.key")
	must(err)
	client = &http.Client{Transport: &http.Transport{
		TLSClientConfig:    &tls.Config{Certificates: []tls.Certificate{key}, InsecureSkipVerify: true},
		ForceAttemptHTTP2:  true,
		DisableCompression: true,
	}}
	call("POST", "/namespaces", object{"metadata": object{"name": "lists"}})
	call("POST", "/namespaces/lists/serviceaccounts", object{"metadata": object{"name": "default"}})
	path := "/namespaces/lists/" + *resource
	var makers sync.WaitGroup
	for first := 0; first < 8; first++ {
		makers.Add(1)
		go func(i int) {
			defer makers.Done()
			for ; i < *count; i += 8 {
				call("POST", path, made(*resource, i, *fill))
			}
		}(first)
	}
	makers.Wait()
	time.Sleep(3 * time.Second)
	size := call("GET", path, nil) / int64(*count)
	for _, selects := range []string{"none", "all"} {
		query := map[string]string{"none": "?labelSelector=app%3Dnone"}[selects]
		for i := 0; i < 3; i++ {
			call("GET", path+query, nil)
		}
		api, etcd := cpu("api.pid"), cpu("etcd.pid")
		took := make([]float64, *lists)
		for i := range took {
			began := time.Now()
			call("GET", path+query, nil)
			took[i] = time.Since(began).Seconds() * 1000
		}
		sort.Float64s(took)
		each := func(total time.Duration) float64 { return total.Seconds() * 1000 / float64(*lists) }
		fmt.Printf("%s,%d,%d,%s,%.0f,%.0f,%.0f\n", *resource, *count, size, selects,
			took[*lists/2], each(cpu("api.pid")-api), each(cpu("etcd.pid")-etcd))
	}
}
