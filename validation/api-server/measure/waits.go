// Measures kube-apiserver latency with a slow etcd disk, etcd network delay, a webhook or few APF
// seats. Reads settings as CSV (data/waits.csv), starts servers for each, and prints the results.
package main

import (
	"context"
	"encoding/csv"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"math/rand"
	"net/http"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	core "k8s.io/api/core/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
)

var (
	bin     = flag.String("bin", "bin", "folder with kube-apiserver, etcd, and `measure` of validation/etcd")
	results = []string{"answered_per_s", "refused_per_s", "mean_ms", "p50_ms", "p90_ms"}
	// Webhook latency in ns.
	webhook atomic.Int64
	// Whether the webhook latency is exponentially distributed instead of constant.
	isRandom atomic.Bool
	// The group of each user. A user's name is also its bearer token.
	groups = map[string]string{
		"kubernetes-super-admin":                "system:masters",
		"alice":                                 "people",
		"bob":                                   "people",
		"system:serviceaccount:apps:bot":        "system:serviceaccounts",
		"system:serviceaccount:kube-system:bot": "system:serviceaccounts",
	}
)

// row holds the settings and results of one load, by column name.
type row map[string]string

func (r row) number(column string) int { return must(strconv.Atoi(r[column])) }

func main() {
	flag.Parse()
	lines := must(csv.NewReader(os.Stdin).ReadAll())
	columns := lines[0]
	var settings [][]row
	for _, line := range lines[1:] {
		load := row{}
		for i, column := range columns {
			load[column] = line[i]
		}
		if n := len(settings); n == 0 || settings[n-1][0]["setting"] != load["setting"] {
			settings = append(settings, nil)
		}
		settings[len(settings)-1] = append(settings[len(settings)-1], load)
	}
	go http.ListenAndServeTLS("127.0.0.1:17444", "pki/server.crt", "pki/server.key", http.HandlerFunc(admit))
	out := csv.NewWriter(os.Stdout)
	out.Write(columns)
	for _, loads := range settings {
		measure(loads)
		for _, load := range loads {
			var line []string
			for _, column := range columns {
				line = append(line, load[column])
			}
			out.Write(line)
		}
		out.Flush()
	}
}

func admit(w http.ResponseWriter, r *http.Request) {
	var review struct{ Request struct{ UID string } }
	json.NewDecoder(r.Body).Decode(&review)
	ns := float64(webhook.Load())
	if isRandom.Load() {
		ns *= rand.ExpFloat64()
	}
	time.Sleep(time.Duration(ns))
	fmt.Fprintf(w, `{"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview","response":{"uid":%q,"allowed":true}}`,
		review.Request.UID)
}

func measure(loads []row) {
	setting := loads[0]
	syncs, stop := serve(setting)
	defer stop()
	prepare(setting)
	fmt.Fprintf(syncs, "%sms\n", setting["fsync_ms"])
	from := time.Now().Add(time.Duration(setting.number("warmup_s")) * time.Second)
	// Cancel instead of using a deadline, which client-go would pass on to the server.
	ctx, cancel := context.WithCancel(context.Background())
	time.AfterFunc(time.Until(from)+time.Duration(setting.number("seconds"))*time.Second, cancel)
	var all sync.WaitGroup
	for _, load := range loads {
		all.Go(func() { run(ctx, load, from) })
	}
	all.Wait()
}

// serve starts etcd and an API server. Write a duration to `syncs` to set etcd's fsync delay.
func serve(setting row) (syncs io.Writer, stop func()) {
	data := must(os.MkdirTemp("/dev/shm", "etcd"))
	port := "17379"
	if setting.number("etcd_rtt_ms") > 0 {
		port = "17378"
	}
	etcd := exec.Command(*bin+"/measure", "hold", "-listen=17378", "-to=17379",
		fmt.Sprintf("-delay=%dus", 500*setting.number("etcd_rtt_ms")), *bin+"/etcd", "--data-dir="+data,
		"--listen-client-urls=http://127.0.0.1:17379", "--advertise-client-urls=http://127.0.0.1:17379",
		"--listen-peer-urls=http://127.0.0.1:17380")
	syncs = must(etcd.StdinPipe())
	tokens := must(os.Create("tokens.csv"))
	for user, group := range groups {
		fmt.Fprintf(tokens, "%s,%s,%s,%s\n", user, user, user, group)
	}
	tokens.Close()
	seats := setting.number("seats")
	api := exec.Command(*bin+"/kube-apiserver", strings.Fields(fmt.Sprintf(`
		--etcd-servers=http://127.0.0.1:%s --secure-port=17443 --bind-address=127.0.0.1
		--tls-cert-file=pki/server.crt --tls-private-key-file=pki/server.key --token-auth-file=tokens.csv
		--service-account-issuer=https://kubernetes.default.svc --service-account-key-file=pki/sa.pub
		--service-account-signing-key-file=pki/sa.key --endpoint-reconciler-type=none
		--max-requests-inflight=%d --max-mutating-requests-inflight=%d --enable-priority-and-fairness=%s`,
		port, seats-seats/3, seats/3, setting["fairness"]))...)
	for _, server := range []*exec.Cmd{etcd, api} {
		server.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
		must(0, server.Start())
	}
	return syncs, func() {
		for _, server := range []*exec.Cmd{api, etcd} {
			syscall.Kill(-server.Process.Pid, syscall.SIGKILL)
			server.Wait()
		}
		os.RemoveAll(data)
		time.Sleep(time.Second) // Wait until etcd's ports are free.
	}
}

// prepare creates the ConfigMaps that the loads use, and the admission webhook.
func prepare(setting row) {
	ctx := context.Background()
	admin := connect("kubernetes-super-admin", func() {})
	for admin.Get().AbsPath("/readyz").Do(ctx).Error() != nil {
		time.Sleep(200 * time.Millisecond)
	}
	for i := range setting.number("objects") {
		must(0, admin.Post().Namespace("default").Resource("configmaps").Body(configMap(i)).Do(ctx).Error())
	}
	webhook.Store(int64(setting.number("webhook_ms")) * 1e6)
	isRandom.Store(setting["webhook_times"] == "exponential")
	if webhook.Load() == 0 {
		return
	}
	hook := fmt.Sprintf(`{"metadata":{"name":"slow"},"webhooks":[{"name":"slow.example.com",
		"sideEffects":"None","admissionReviewVersions":["v1"],
		"clientConfig":{"url":"https://127.0.0.1:17444","caBundle":%s},
		"rules":[{"apiGroups":[""],"apiVersions":["v1"],"resources":["configmaps"],"operations":["CREATE","UPDATE"]}]}]}`,
		must(json.Marshal(must(os.ReadFile("pki/ca.crt")))))
	must(0, admin.Post().AbsPath("/apis/admissionregistration.k8s.io/v1", setting["webhook"]+"webhookconfigurations").
		SetHeader("Content-Type", "application/json").Body([]byte(hook)).Do(ctx).Error())
	time.Sleep(time.Second)
}

func configMap(i int) *core.ConfigMap {
	data := map[string]string{"text": strings.Repeat("x", 750), "draw": fmt.Sprint(rand.Int())}
	return &core.ConfigMap{ObjectMeta: meta.ObjectMeta{Name: fmt.Sprint("c", i)}, Data: data}
}

// refusals reports each 429 response, which client-go would otherwise hide by retrying.
type refusals struct {
	http.RoundTripper
	tell func()
}

func (r refusals) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := r.RoundTripper.RoundTrip(request)
	if err == nil && response.StatusCode == http.StatusTooManyRequests {
		r.tell()
	}
	return response, err
}

func connect(user string, refused func()) rest.Interface {
	config := &rest.Config{Host: "https://127.0.0.1:17443", BearerToken: user, QPS: -1}
	config.CAFile, config.ContentType = "pki/ca.crt", "application/vnd.kubernetes.protobuf"
	config.Wrap(func(inner http.RoundTripper) http.RoundTripper { return refusals{inner, refused} })
	return must(client.NewForConfig(config)).RESTClient()
}

// run sends a load and stores its results in the row. Only responses after `from` count.
func run(ctx context.Context, load row, from time.Time) {
	var refused, turns atomic.Int64
	api := connect(load["user"], func() {
		if time.Now().After(from) {
			refused.Add(1)
		}
	})
	var lock sync.Mutex
	var waits []float64
	sum := 0.0
	call := func() {
		begin := time.Now()
		if request(api, load, int(turns.Add(1))).Do(ctx).Error() != nil {
			time.Sleep(10 * time.Millisecond)
		} else if ms := time.Since(begin).Seconds() * 1000; time.Now().After(from) {
			lock.Lock()
			waits, sum = append(waits, ms), sum+ms
			lock.Unlock()
		}
	}
	var calls sync.WaitGroup
	for range load.number("clients") {
		calls.Go(func() {
			for ctx.Err() == nil {
				call()
			}
		})
	}
	for next := time.Now(); load.number("rate") > 0 && ctx.Err() == nil; {
		next = next.Add(time.Duration(rand.ExpFloat64() * 1e9 / float64(load.number("rate"))))
		time.Sleep(time.Until(next))
		calls.Go(call)
	}
	calls.Wait()
	slices.Sort(waits)
	n, seconds := len(waits), float64(load.number("seconds"))
	figures := []float64{float64(n) / seconds, float64(refused.Load()) / seconds, 0, 0, 0}
	if n > 0 {
		copy(figures[2:], []float64{sum / float64(n), waits[n/2], waits[n*9/10]})
	}
	for i, column := range results {
		load[column] = fmt.Sprintf("%.2f", figures[i])
	}
}

func request(api rest.Interface, load row, turn int) *rest.Request {
	object := configMap(rand.Intn(load.number("objects")))
	var r *rest.Request
	switch load["verb"] {
	case "get":
		r = api.Get().Name(object.Name)
	case "list":
		r = api.Get()
	case "create":
		r = api.Post().Body(configMap(rand.Int()))
	case "update":
		r = api.Put().Name(object.Name).Body(object)
	case "patch":
		r = api.Patch(types.MergePatchType).Name(object.Name).Body(fmt.Appendf(nil, `{"data":{"draw":"%d"}}`, rand.Int()))
	case "delete":
		r = api.Delete().Name(configMap(turn).Name)
	}
	return r.Namespace("default").Resource(load["resource"])
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
