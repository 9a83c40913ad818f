// Measures the sync time of a real kube-proxy, BIN/kube-proxy-VERSION. Reads rows of
// "VERSION MODE SERVICES ENDPOINTS-OF-EACH" and prints rows of data/proxy.csv. SERVICES must not
// decrease. MODE is iptables-legacy, iptables-nft or nftables.
package main

import (
	"bufio"
	"fmt"
	"math/rand"
	"net"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"syscall"
	"time"
)

const (
	slicesURL = server + "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices"
	// Number of services that change in one batch.
	batch = 50
	// Timeout for the first sync.
	patience = 150 * time.Second
)

var complete = regexp.MustCompile(`[sS]yncProxyRules complete.*IPv4.*elapsed="([^"]+)"`)

func clusterIP(i int) [4]byte { return [4]byte{10, 96, byte(2 + i/250), byte(1 + i%250)} }

func service(i int) string {
	ip := clusterIP(i)
	return fmt.Sprintf(`{"metadata":{"name":"s%d"},"spec":{"clusterIP":"%s","ports":[{"port":80,"targetPort":8080}]}}`,
		i, net.IP(ip[:]))
}

// slice builds a service's EndpointSlice. Its first endpoint changes with `turn`.
func slice(i, endpoints, turn int) string {
	list := make([]string, endpoints)
	for e := range list {
		n := 100*i + e
		if e == 0 && turn > 0 {
			n = 4_000_000 + 100*turn + i
		}
		list[e] = fmt.Sprintf(`{"addresses":["10.%d.%d.%d"],"conditions":{"ready":true}}`, 128+n>>16, n>>8&255, n&255)
	}
	return fmt.Sprintf(`{"metadata":{"name":"s%d","labels":{"kubernetes.io/service-name":"s%d"}},`+
		`"addressType":"IPv4","ports":[{"name":"","port":8080}],"endpoints":[%s]}`, i, i, strings.Join(list, ","))
}

func change(i, endpoints, turn int) {
	call("PUT", fmt.Sprintf("%s/s%d", slicesURL, i), slice(i, endpoints, turn))
}

// start runs a kube-proxy on empty tables; the channel has the milliseconds of each of its syncs.
func start(version, mode string) (*exec.Cmd, chan float64) {
	must(exec.Command("sh", "-ec", `nft flush ruleset
		printf '*nat\nCOMMIT\n*filter\nCOMMIT\n*mangle\nCOMMIT\n' | iptables-legacy-restore
		rm -rf path && mkdir path
		for name in iptables iptables-save iptables-restore; do ln -s "$(command -v xtables-$0-multi)" path/$name; done
		ln -s "$(command -v nft)" path/nft`, map[bool]string{true: "legacy", false: "nft"}[mode == "iptables-legacy"]).Output())
	name, _, _ := strings.Cut(mode, "-")
	proxy := exec.Command(os.Args[1]+"/kube-proxy-"+version, "--kubeconfig=pki/admin.conf", "--proxy-mode="+name, "-v=2",
		"--hostname-override=node", "--cluster-cidr=10.128.0.0/9", "--oom-score-adj=0", "--conntrack-max-per-core=0")
	proxy.Env = []string{"PATH=" + must(os.Getwd()) + "/path"}
	proxy.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	lines := bufio.NewScanner(must(proxy.StderrPipe()))
	must(0, proxy.Start())
	syncs := make(chan float64, 100)
	go func() {
		for lines.Scan() {
			if found := complete.FindStringSubmatch(lines.Text()); found != nil {
				syncs <- must(time.ParseDuration(found[1])).Seconds() * 1e3
			} else if strings.HasPrefix(lines.Text(), "E") {
				fmt.Fprintln(os.Stderr, lines.Text())
			}
		}
	}()
	return proxy, syncs
}

// connectUs returns the median time of connect(2) to random services, in microseconds.
func connectUs(services int) float64 {
	var times []float64
	for range 500 {
		socket := must(syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0))
		to := &syscall.SockaddrInet4{Port: 80, Addr: clusterIP(rand.Intn(services))}
		begin := time.Now()
		must(0, syscall.Connect(socket, to))
		times = append(times, time.Since(begin).Seconds()*1e6)
		syscall.Close(socket)
	}
	return median(times)
}

func measure(version, mode string, services, endpoints int) {
	proxy, syncs := start(version, mode)
	defer proxy.Wait()
	defer syscall.Kill(-proxy.Process.Pid, syscall.SIGKILL)
	var first float64
	select {
	case first = <-syncs:
	case <-time.After(patience):
		fmt.Printf("%s,%s,%d,%d,,,,\n", version, mode, services, endpoints)
		return
	}
	// Drain the extra syncs that follow start-up.
	for quiet := false; !quiet; {
		select {
		case <-syncs:
		case <-time.After(1500*time.Millisecond + time.Duration(services*endpoints)*100*time.Microsecond):
			quiet = true
		}
	}
	// Each change comes while the runner waits for its minSyncPeriod, so that a batch is one sync.
	var one, many []float64
	for turn := 1; turn <= 5; turn++ {
		change(0, endpoints, turn)
		one = append(one, <-syncs)
	}
	for turn := 6; turn <= 7; turn++ {
		each(0, batch, func(i int) { change(i, endpoints, turn) })
		many = append(many, <-syncs)
	}
	fmt.Printf("%s,%s,%d,%d,%.0f,%.1f,%.1f,%.1f\n", version, mode, services, endpoints,
		first, median(one), median(many), connectUs(services))
}

func main() {
	listener := must(net.Listen("tcp4", ":8080"))
	go func() {
		for {
			must(listener.Accept()).Close()
		}
	}()
	call("POST", server+"/api/v1/nodes", `{"metadata":{"name":"node"},"status":{"addresses":[{"type":"InternalIP","address":"192.0.2.1"}]}}`)
	fmt.Println("version,mode,services,endpoints_each,first_ms,one_ms,fifty_ms,connect_us")
	made, had := 0, 0
	for {
		var version, mode string
		var services, endpoints int
		if n, _ := fmt.Scan(&version, &mode, &services, &endpoints); n < 4 {
			return
		}
		if endpoints != had {
			each(0, made, func(i int) { change(i, endpoints, 0) })
		}
		each(made, services, func(i int) {
			call("POST", server+"/api/v1/namespaces/default/services", service(i))
			call("POST", slicesURL, slice(i, endpoints, 0))
		})
		made, had = services, endpoints
		measure(version, mode, services, endpoints)
	}
}
