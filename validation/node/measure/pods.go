// Measures pod start-up and deletion on a real kubelet and runtime. Reads rows of "KIND PODS ROUNDS
// EXISTING" and prints rows of data/pods.csv. EXISTING must not decrease. For the kind "idle",
// ROUNDS is the idle time in seconds.
package main

import (
	"encoding/json"
	"fmt"
	"math/rand"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"
)

const podsURL = server + "/api/v1/namespaces/default/pods"

func containers(names ...string) string {
	var list []string
	for _, name := range names {
		arguments := ""
		if strings.HasPrefix(name, "init") {
			arguments = `"exit"`
		}
		list = append(list, fmt.Sprintf(`{"name":%q,"image":"registry.example/pause:1","args":[%s],`+
			`"resources":{"requests":{"cpu":"5m","memory":"10Mi"}}}`, name, arguments))
	}
	return "[" + strings.Join(list, ",") + "]"
}

var specs = map[string]string{
	"plain":       `"containers":` + containers("a"),
	"hostnetwork": `"hostNetwork":true,"containers":` + containers("a"),
	"notoken":     `"automountServiceAccountToken":false,"containers":` + containers("a"),
	"three":       `"containers":` + containers("a", "b", "c"),
	"init":        `"initContainers":` + containers("init1", "init2") + `,"containers":` + containers("a"),
}

var operations = []string{"run_podsandbox", "create_container", "start_container", "stop_container", "stop_podsandbox"}

// These channels receive a pod's name when it first becomes Ready, and when it is deleted.
var ready, gone = make(chan string, 1000), make(chan string, 1000)

func watch() {
	events := json.NewDecoder(must(client.Get(podsURL + "?watch=true")).Body)
	seen := map[string]bool{}
	type condition struct{ Type, Status string }
	for {
		var event struct {
			Type   string
			Object struct {
				Metadata struct{ Name string }
				Status   struct{ Conditions []condition }
			}
		}
		must(0, events.Decode(&event))
		name := event.Object.Metadata.Name
		if event.Type == "DELETED" {
			gone <- name
		} else if !seen[name] && slices.Contains(event.Object.Status.Conditions, condition{"Ready", "True"}) {
			seen[name] = true
			ready <- name
		}
	}
}

// timed calls do for each pod, and returns the milliseconds until each appears on `outcome`.
func timed(pods int, do func(int), outcome chan string) (times []float64) {
	begin := time.Now()
	go each(0, pods, do)
	for range pods {
		<-outcome
		times = append(times, time.Since(begin).Seconds()*1e3)
	}
	return times
}

func create(name, kind string) {
	call("POST", podsURL, fmt.Sprintf(`{"metadata":{"name":%q},"spec":{"nodeName":"node",%s}}`, name, specs[kind]))
}

// CPU time of kubelet, runtime and containers, in milliseconds.
func cpuMs() float64 {
	return must(strconv.ParseFloat(strings.TrimSpace(string(must(os.ReadFile(os.Args[1])))), 64)) / 1e6
}

// meanMs returns a histogram's mean between two scrapes in ms, or "" if it has no samples.
func meanMs(before, after map[string]float64, name, labels string) string {
	count := after[name+"_count"+labels] - before[name+"_count"+labels]
	if count == 0 {
		return ""
	}
	return fmt.Sprintf("%.1f", 1e3*(after[name+"_sum"+labels]-before[name+"_sum"+labels])/count)
}

// comeAndGo creates and deletes pods in rounds. It returns the median latency of all pods and of
// each round's last pod, and the CPU time per pod.
func comeAndGo(prefix, kind string, pods, rounds int) string {
	var starts, lastStarts, ends, lastEnds []float64
	var startCPU, endCPU float64
	for round := range rounds {
		name := func(i int) string { return fmt.Sprintf("%s-%d-%d", prefix, round, i) }
		// Sleep randomly, so that rounds are not in phase with the PLEG relist.
		time.Sleep(time.Duration(rand.Intn(1000)) * time.Millisecond)
		before := cpuMs()
		times := timed(pods, func(i int) { create(name(i), kind) }, ready)
		starts, lastStarts = append(starts, times...), append(lastStarts, times[pods-1])
		time.Sleep(time.Duration(1000+rand.Intn(1000)) * time.Millisecond)
		between := cpuMs()
		times = timed(pods, func(i int) { call("DELETE", podsURL+"/"+name(i), "") }, gone)
		ends, lastEnds = append(ends, times...), append(lastEnds, times[pods-1])
		time.Sleep(time.Duration(300+30*pods) * time.Millisecond)
		startCPU, endCPU = startCPU+between-before, endCPU+cpuMs()-between
	}
	all := float64(pods * rounds)
	return fmt.Sprintf("%.0f,%.0f,%.0f,%.0f,%.0f,%.0f,", median(starts), median(lastStarts), median(ends),
		median(lastEnds), startCPU/all, endCPU/all)
}

func main() {
	go watch()
	fmt.Println("kind,pods,rounds,existing,ready_ms,last_ready_ms,gone_ms,last_gone_ms,start_cpu_ms,end_cpu_ms," +
		"idle_cores,relist_ms," + strings.Join(operations, "_ms,") + "_ms")
	for row, made := 0, 0; ; row++ {
		var kind, times string
		var pods, rounds, existing int
		if n, _ := fmt.Scan(&kind, &pods, &rounds, &existing); n < 4 {
			return
		}
		if existing > made {
			timed(existing-made, func(i int) { create(fmt.Sprint("old-", made+i), "plain") }, ready)
			made = existing
			time.Sleep(15 * time.Second)
		}
		before := metrics("http://127.0.0.1:10255/metrics")
		if kind == "idle" {
			begin := cpuMs()
			time.Sleep(time.Duration(rounds) * time.Second)
			times = fmt.Sprintf(",,,,,,%.4f", (cpuMs()-begin)/float64(1000*rounds))
		} else {
			times = comeAndGo(fmt.Sprint("p", row), kind, pods, rounds)
		}
		after := metrics("http://127.0.0.1:10255/metrics")
		fmt.Printf("%s,%d,%d,%d,%s,%s", kind, pods, rounds, existing, times,
			meanMs(before, after, "kubelet_pleg_relist_duration_seconds", ""))
		for _, operation := range operations {
			fmt.Print(",", meanMs(before, after, "kubelet_runtime_operations_duration_seconds", `{operation_type="`+operation+`"}`))
		}
		fmt.Println()
	}
}
