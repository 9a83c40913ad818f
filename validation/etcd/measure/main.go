// Measures client latency on a real etcd with injected fsync and network delays. Prints CSV rows
// for `wavetank validation`. README.md has the commands.
package main

import (
	"encoding/csv"
	"flag"
	"fmt"
	"os"
	"strconv"
	"strings"
	"syscall"
	"time"
)

var (
	etcds     = flag.String("etcd", "etcd", "paths of the programs that are measured, in turn")
	etcdFlags = flag.String("etcd-flags", "", "more flags of them")
	dataDir   = flag.String("dir", "/dev/shm", "folder for its data, on a tmpfs")
	basePort  = flag.Int("port", 32379, "first of its ports, below those that the kernel gives to clients")
	members   = flag.String("members", "1", "numbers of members")
	syncMs    = flag.String("fsync", "0", "a sync is held so long, ms; 10/0: the leader's, the others'")
	random    = flag.Bool("random", false, "exponential syncs of this mean")
	rttMs     = flag.String("rtt", "1", "round trips between members, ms; 0 = as they are")
	ops       = flag.String("op", "put", "put, getl, gets, mix50")
	clients   = flag.String("clients", "1", "numbers of clients; 0 with -rate")
	rates     = flag.String("rate", "0", "requests a second, Poisson, in place of clients")
	size      = flag.Int("bytes", 256, "bytes of a value")
	reps      = flag.Int("reps", 1, "repetitions")
	warmup    = flag.Duration("warmup", 1500*time.Millisecond, "dropped at the start")
	window    = flag.Duration("window", 8*time.Second, "measured")
	name      = flag.String("experiment", "own", "first column of the rows")
	happens   = flag.String("events", "", "instead of load, to the leader: kill, pause:MS, slow:MS (its syncs), slowall:MS")
	header    = flag.Bool("header", true, "names of the columns first")
)

var columns = strings.Fields(`experiment version members fsync_ms_leader fsync_ms_followers rtt_ms
	value_bytes concurrency arrival_rate op n_ops throughput_ops mean_ms p50_ms p90_ms p99_ms p999_ms
	max_ms wal_fsync_count wal_fsync_mean_ms backend_commits backend_commit_mean_ms client_cpu_pct
	etcd_cpu_pct rep min_ms p10_ms window_s sys_cpu_pct inject_cpu_pct etcd_leader_cpu_pct put_mean_ms
	put_p50_ms put_p99_ms get_mean_ms get_p50_ms get_p99_ms`)

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func main() {
	if len(os.Args) > 1 && os.Args[1] == "hold" {
		hold(os.Args[2:])
		return
	}
	if len(os.Args) > 1 && os.Args[1] == "filtered" {
		filtered(os.Args[2:])
	}
	flag.Parse()
	out := csv.NewWriter(os.Stdout)
	if *happens != "" {
		if *header {
			must(out.Write(eventColumns))
		}
		for _, s := range settings() {
			for _, etcd := range strings.Split(*etcds, ",") {
				measureEvents(etcd, s, eventsOf(*happens), out)
			}
		}
		return
	}
	if *header {
		must(out.Write(columns))
	}
	for rep := 1; rep <= *reps; rep++ {
		for _, s := range settings() {
			for _, etcd := range strings.Split(*etcds, ",") {
				measureAll(etcd, s, rep, out)
			}
		}
	}
}

// measureAll starts a cluster and measures every load on it.
func measureAll(etcd string, s setting, rep int, out *csv.Writer) {
	c := start(etcd, s)
	defer c.stop()
	preload(c.client, *size)
	for _, op := range strings.Split(*ops, ",") {
		for _, n := range numbers(*clients) {
			for _, rate := range numbers(*rates) {
				row := c.measure(load{op, int(n), rate, *size})
				row["rep"] = strconv.Itoa(rep)
				write(out, columns, row)
			}
		}
	}
}

func write(out *csv.Writer, columns []string, row map[string]string) {
	cells := make([]string, len(columns))
	for i, column := range columns {
		cells[i] = row[column]
	}
	must(out.Write(cells))
	out.Flush()
}

func settings() []setting {
	all := []setting{}
	for _, n := range numbers(*members) {
		for _, sync := range strings.Split(*syncMs, ",") {
			leader, follower, both := strings.Cut(sync, "/")
			if !both {
				follower = leader
			}
			for _, rtt := range numbers(*rttMs) {
				s := setting{int(n), numbers(leader)[0], numbers(follower)[0], rtt, *random}
				all = append(all, s)
				if n == 1 {
					break // RTT does not apply to a single member.
				}
			}
		}
	}
	return all
}

func numbers(list string) []float64 {
	all := []float64{}
	for _, word := range strings.Split(list, ",") {
		n, err := strconv.ParseFloat(word, 64)
		must(err)
		all = append(all, n)
	}
	return all
}

// usage holds the CPU seconds of this process and of the injectors, and each member's metrics.
type usage struct {
	client, injectors float64
	members           []metrics
}

func (c *cluster) usage() usage {
	u := usage{client: cpuOf(syscall.Getpid())}
	for i, cmd := range c.members {
		u.injectors += cpuOf(cmd.Process.Pid)
		u.members = append(u.members, metricsOf(i))
	}
	return u
}

// measure runs a load and returns the statistics of the measured window as a CSV row.
func (c *cluster) measure(l load) map[string]string {
	from := time.Now().Add(*warmup)
	to := from.Add(*window)
	answered := make(chan []sample)
	go func() { answered <- l.run(c.client, to) }()
	time.Sleep(time.Until(from))
	before, began := c.usage(), time.Now()
	time.Sleep(time.Until(to))
	after, seconds := c.usage(), time.Since(began).Seconds()
	samples := <-answered

	row := map[string]string{
		"experiment": *name, "version": c.version, "op": l.op,
		"members": strconv.Itoa(c.setting.members), "value_bytes": strconv.Itoa(l.bytes),
	}
	set := func(column string, value float64) { row[column] = number(value) }
	if c.random {
		row["experiment"] = "exp_" + *name // Tells the simulator that fsync delays are exponential.
	}
	set("fsync_ms_leader", c.leader)
	if c.setting.members > 1 {
		set("fsync_ms_followers", c.follower)
		set("rtt_ms", c.rtt)
	}
	if l.rate > 0 {
		set("arrival_rate", l.rate)
	} else {
		set("concurrency", float64(l.clients))
	}
	describe := func(prefix string, wanted func(sample) bool) latencies {
		found := between(samples, from, to, wanted)
		if len(found) > 0 {
			set(prefix+"mean_ms", found.mean())
			set(prefix+"p50_ms", found.quantile(0.5))
			set(prefix+"p99_ms", found.quantile(0.99))
		}
		return found
	}
	all := describe("", func(sample) bool { return true })
	if len(all) == 0 {
		panic("nothing was answered within the window")
	}
	if l.op == "mix50" {
		describe("put_", func(s sample) bool { return s.put })
		describe("get_", func(s sample) bool { return !s.put })
	}
	set("n_ops", float64(len(all)))
	set("throughput_ops", float64(len(all))/to.Sub(from).Seconds())
	set("min_ms", all[0])
	set("p10_ms", all.quantile(0.1))
	set("p90_ms", all.quantile(0.9))
	set("p999_ms", all.quantile(0.999))
	set("max_ms", all[len(all)-1])
	set("window_s", seconds)

	more := func(member int, metric string) float64 {
		return after.members[member][metric] - before.members[member][metric]
	}
	for column, metric := range map[string]string{
		"wal_fsync": "etcd_disk_wal_fsync", "backend_commit": "etcd_disk_backend_commit",
	} {
		count := more(0, metric+"_duration_seconds_count")
		if count > 0 {
			set(column+"_mean_ms", 1000*more(0, metric+"_duration_seconds_sum")/count)
		}
		set(strings.Replace(column+"_count", "commit_count", "commits", 1), count)
	}
	percent := func(cpu float64) float64 { return 100 * cpu / seconds }
	server := 0.0
	for i := range c.members {
		server += more(i, "process_cpu_seconds_total")
	}
	client, injectors := after.client-before.client, after.injectors-before.injectors
	set("client_cpu_pct", percent(client))
	set("etcd_cpu_pct", percent(server))
	set("etcd_leader_cpu_pct", percent(more(0, "process_cpu_seconds_total")))
	set("inject_cpu_pct", percent(injectors))
	set("sys_cpu_pct", percent(client+server+injectors))
	return row
}

func number(value float64) string {
	return strconv.FormatFloat(float64(int64(value*1e4+0.5))/1e4, 'f', -1, 64)
}

func init() {
	flag.Usage = func() {
		fmt.Fprintln(flag.CommandLine.Output(), "Every list of settings may have commas.")
		flag.PrintDefaults()
	}
}
