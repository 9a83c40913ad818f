// Measures kube-apiserver CPU time per request, by object kind, encoding and configuration. Reads
// settings as CSV (data/costs.csv), restarts the servers if a row needs a different setup, and
// prints each row with its results. Needs only Go, costs-objects.go and the keys from serve.sh.
package main

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

const (
	host   = "https://127.0.0.1:17443"
	warmup = time.Second
	window = 3 * time.Second
	// Minimum requests to measure per client, even if they take longer than the window.
	fewest = 12
)

var mediaTypes = map[string]string{
	"protobuf": "application/vnd.kubernetes.protobuf",
	"json":     "application/json",
	"table":    "application/json;as=Table;v=v1;g=meta.k8s.io",
}

// row holds the settings and results of one measurement, by column name.
type row map[string]string

func (r row) number(column string) int { return must(strconv.Atoi(r[column])) }

// servers returns a key that is equal for rows that can share the same servers.
func (r row) servers() string { return r["kind"] + r["fill"] + " " + r["objects"] + r["with"] }

var admin *http.Client
var webhookCalls, turns atomic.Int64

func main() {
	lines := must(csv.NewReader(os.Stdin).ReadAll())
	admin = connect("admin")
	go http.ListenAndServeTLS("127.0.0.1:17444", "pki/server.crt", "pki/server.key", http.HandlerFunc(review))
	out := csv.NewWriter(os.Stdout)
	out.Write(lines[0])
	var api, etcd *exec.Cmd
	running, stop := "", func() {}
	for _, line := range lines[1:] {
		r := row{}
		for i, column := range lines[0] {
			r[column] = line[i]
		}
		if r.servers() != running {
			stop()
			api, etcd, stop = serve(r["with"])
			prepare(r)
			running = r.servers()
		}
		measure(r, api, etcd)
		for i, column := range lines[0] {
			line[i] = r[column]
		}
		out.Write(line)
		out.Flush()
	}
	stop()
}

func serve(with string) (api, etcd *exec.Cmd, stop func()) {
	data := must(os.MkdirTemp("/dev/shm", "etcd"))
	etcd = exec.Command("bin/etcd", "--data-dir="+data, "--quota-backend-bytes=8589934592",
		"--listen-client-urls=http://127.0.0.1:17379", "--advertise-client-urls=http://127.0.0.1:17379",
		"--listen-peer-urls=http://127.0.0.1:17380")
	api = exec.Command("bin/kube-apiserver", strings.Fields(`
		--etcd-servers=http://127.0.0.1:17379 --secure-port=17443 --bind-address=127.0.0.1
		--tls-cert-file=pki/server.crt --tls-private-key-file=pki/server.key --client-ca-file=pki/ca.crt
		--service-account-issuer=https://kubernetes.default.svc --service-account-key-file=pki/sa.pub
		--service-account-signing-key-file=pki/sa.key --endpoint-reconciler-type=none
		--authorization-mode=Node,RBAC --enable-admission-plugins=NodeRestriction `+flagsOf(with, data))...)
	must(0, etcd.Start())
	must(0, api.Start())
	for {
		if answer, err := admin.Get(host + "/readyz"); err == nil {
			if answer.Body.Close(); answer.StatusCode == 200 {
				break
			}
		}
		time.Sleep(200 * time.Millisecond)
	}
	return api, etcd, func() {
		for _, server := range []*exec.Cmd{api, etcd} {
			server.Process.Kill()
			server.Wait()
		}
		os.RemoveAll(data)
	}
}

func flagsOf(with, folder string) string {
	file := func(text string) string {
		must(0, os.WriteFile(folder+"/config.json", []byte(text), 0o600))
		return folder + "/config.json"
	}
	switch with {
	case "log-blocking", "log-batch":
		return "--audit-log-mode=" + with[4:] + " --audit-log-path=" + folder + "/audit.log --audit-policy-file=" +
			file(`{"apiVersion":"audit.k8s.io/v1","kind":"Policy","omitStages":["RequestReceived"],"rules":[{"level":"Metadata"}]}`)
	case "aescbc", "aesgcm", "secretbox":
		return "--encryption-provider-config=" + file(`{"apiVersion":"apiserver.config.k8s.io/v1",
			"kind":"EncryptionConfiguration","resources":[{"resources":["*.*"],"providers":[{"`+with+`":
			{"keys":[{"name":"k","secret":"`+strings.Repeat("A", 43)+`="}]}}]}]}`)
	}
	return ""
}

// review is an admission and conversion webhook that succeeds immediately.
func review(w http.ResponseWriter, r *http.Request) {
	webhookCalls.Add(1)
	var asked struct {
		APIVersion, Kind string
		Request          struct {
			UID, DesiredAPIVersion string
			Objects                []map[string]json.RawMessage
		}
	}
	json.NewDecoder(r.Body).Decode(&asked)
	response := object{"uid": asked.Request.UID, "allowed": true}
	if asked.Kind == "ConversionReview" {
		for _, each := range asked.Request.Objects {
			each["apiVersion"] = must(json.Marshal(asked.Request.DesiredAPIVersion))
		}
		response = object{"uid": asked.Request.UID, "result": object{"status": "Success"},
			"convertedObjects": asked.Request.Objects}
	}
	w.Header().Set("Content-Type", "application/json")
	json.NewEncoder(w).Encode(object{"apiVersion": asked.APIVersion, "kind": asked.Kind, "response": response})
}

// connect makes a client with a connection of its own; without a user it has no certificate.
func connect(user string) *http.Client {
	config := &tls.Config{InsecureSkipVerify: true}
	if user != "" {
		config.Certificates = []tls.Certificate{must(tls.LoadX509KeyPair("pki/"+user+".crt", "pki/"+user+".key"))}
	}
	return &http.Client{Transport: &http.Transport{TLSClientConfig: config, ForceAttemptHTTP2: true, DisableCompression: true}}
}

// open sends a request and returns the response body. `headers` alternates names and values.
func open(ctx context.Context, client *http.Client, method, path string, body []byte, headers ...string) io.ReadCloser {
	request := must(http.NewRequestWithContext(ctx, method, host+path, bytes.NewReader(body)))
	request.Header.Set("Content-Type", "application/json")
	for pair := range slices.Chunk(headers, 2) {
		request.Header.Set(pair[0], pair[1])
	}
	answer := must(client.Do(request))
	if answer.StatusCode >= 300 {
		log.Fatalf("%s %s: %s", method, path, must(io.ReadAll(answer.Body)))
	}
	return answer.Body
}

func call(client *http.Client, method, path string, body []byte, headers ...string) []byte {
	answer := open(context.Background(), client, method, path, body, headers...)
	defer answer.Close()
	return must(io.ReadAll(answer))
}

// skim sends a GET, discards the response body and returns its size.
func skim(client *http.Client, path string, headers ...string) int {
	answer := open(context.Background(), client, "GET", path, nil, headers...)
	defer answer.Close()
	return int(must(io.Copy(io.Discard, answer)))
}

// latest returns the current resourceVersion of a collection.
func latest(path string) string {
	var list struct {
		Metadata struct{ ResourceVersion string }
	}
	must(0, json.Unmarshal(call(admin, "GET", path+"?labelSelector=app%3Dnone", nil), &list))
	return list.Metadata.ResourceVersion
}

// requestOf returns the request that one client repeats. It returns the response size in bytes.
func requestOf(r row, client int) func() int {
	all, media := pathOf(r), mediaTypes[r["encoding"]]
	one := fmt.Sprint(all, "/o-", client)
	accept := []string{"Accept", media}
	if r["gzip"] == "yes" {
		accept = append(accept, "Accept-Encoding", "gzip")
	}
	get := func(path string) func() int { return func() int { return skim(admin, path, accept...) } }
	write := func(method, path, media string, body []byte) []byte {
		return call(admin, method, path, body, append(accept, "Content-Type", media)...)
	}
	switch r["verb"] {
	case "get":
		return get(one)
	case "get0":
		return get(one + "?resourceVersion=0")
	case "list0":
		return get(all + "?resourceVersion=0")
	case "none0":
		return get(all + "?resourceVersion=0&labelSelector=app%3Dnone")
	case "page":
		return get(all + "?limit=500")
	case "metrics":
		return get("/metrics")
	case "update":
		current := call(admin, "GET", one, nil, accept...)
		return func() int {
			copy(current[bytes.Index(current, []byte("turn-")):], turn())
			current = write("PUT", one, media, current)
			return len(current)
		}
	case "patch":
		return func() int {
			body := `{"metadata":{"annotations":{"n":"` + turn() + `"}}}`
			return len(write("PATCH", one, "application/merge-patch+json", []byte(body)))
		}
	case "create":
		return func() int { return len(write("POST", all, "application/json", made(r, turn()))) }
	case "token":
		return func() int { return len(write("POST", tokenPath, "application/json", []byte(`{}`))) }
	case "bearer":
		var answer struct{ Status struct{ Token string } }
		must(0, json.Unmarshal(call(admin, "POST", tokenPath, []byte(`{}`)), &answer))
		own, headers := connect(""), append(accept, "Authorization", "Bearer "+answer.Status.Token)
		return func() int { return skim(own, one+"?resourceVersion=0", headers...) }
	case "dial":
		own := connect("admin")
		return func() int {
			defer own.CloseIdleConnections()
			return skim(own, one+"?resourceVersion=0", accept...)
		}
	case "open":
		path := all + "?watch=1&resourceVersion=" + latest(all)
		return func() int {
			open(context.Background(), admin, "GET", path, nil, accept...).Close()
			return 0
		}
	case "stream":
		return func() int { return streamed(all, accept) }
	}
	panic("no verb " + r["verb"])
}

// streamed reads a WatchList up to the bookmark at its end.
func streamed(path string, accept []string) (size int) {
	query := "?watch=1&sendInitialEvents=true&allowWatchBookmarks=true&resourceVersionMatch=NotOlderThan"
	answer := open(context.Background(), admin, "GET", path+query, nil, accept...)
	defer answer.Close()
	const end = "k8s.io/initial-events-end"
	// Keep the last bytes of each read, because the end marker may span two reads.
	for part := make([]byte, 1<<16); ; {
		n := must(answer.Read(part[len(end):]))
		if size += n; bytes.Contains(part[:len(end)+n], []byte(end)) {
			return size
		}
		copy(part, part[n:n+len(end)])
	}
}

// turn returns a unique string of fixed length.
func turn() string { return fmt.Sprintf("turn-%09d", turns.Add(1)) }

func measure(r row, api, etcd *exec.Cmd) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	path := pathOf(r)
	stored := mediaTypes["protobuf"] + "," + mediaTypes["json"]
	r["stored_bytes"] = fmt.Sprint(skim(admin, path+"/o-0", "Accept", stored))
	var dropped atomic.Int64
	for range r.number("watchers") {
		query := "?watch=1&resourceVersion=" + latest(path)
		events := open(ctx, connect("admin"), "GET", path+query, nil, "Accept", mediaTypes[r["encoding"]])
		go func() {
			io.Copy(io.Discard, events)
			dropped.Add(1)
		}()
	}
	requests := make([]func() int, r.number("clients"))
	for i := range requests {
		requests[i] = requestOf(r, i)
	}
	repeat(requests, warmup, 2)
	apiBefore, etcdBefore, calls, began := cpu(api), cpu(etcd), webhookCalls.Load(), time.Now()
	took, size := repeat(requests, window, fewest)
	n := float64(len(took))
	r["dropped"] = fmt.Sprint(dropped.Load())
	r["sent_bytes"] = fmt.Sprint(size)
	r["webhook_calls"] = fmt.Sprintf("%.1f", float64(webhookCalls.Load()-calls)/n)
	r["per_s"] = fmt.Sprintf("%.1f", n/time.Since(began).Seconds())
	r["p50_ms"] = fmt.Sprintf("%.2f", took[len(took)/2].Seconds()*1e3)
	r["api_us"] = fmt.Sprintf("%.0f", (cpu(api)-apiBefore).Seconds()*1e6/n)
	r["etcd_us"] = fmt.Sprintf("%.0f", (cpu(etcd)-etcdBefore).Seconds()*1e6/n)
}

// repeat runs the requests in loops. It returns sorted latencies and the last response's size.
func repeat(requests []func() int, length time.Duration, fewest int) (took []time.Duration, size int) {
	var lock sync.Mutex
	var all sync.WaitGroup
	end := time.Now().Add(length)
	for _, request := range requests {
		all.Go(func() {
			for done := 0; done < fewest || time.Now().Before(end); done++ {
				began := time.Now()
				got := request()
				lock.Lock()
				took, size = append(took, time.Since(began)), got
				lock.Unlock()
			}
		})
	}
	all.Wait()
	slices.Sort(took)
	return took, size
}

// cpu returns the CPU time of all threads of a process.
func cpu(process *exec.Cmd) (sum time.Duration) {
	for _, thread := range must(filepath.Glob(fmt.Sprintf("/proc/%d/task/*/schedstat", process.Process.Pid))) {
		if text, err := os.ReadFile(thread); err == nil {
			sum += time.Duration(must(strconv.ParseInt(strings.Fields(string(text))[0], 10, 64)))
		}
	}
	return sum
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Panic(err)
	}
	return value
}
