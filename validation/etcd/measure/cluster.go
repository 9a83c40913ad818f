package main

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
)

// setting holds a cluster's size, and its fsync delays and round-trip time in ms.
type setting struct {
	members          int
	leader, follower float64
	rtt              float64
	random           bool
}

type cluster struct {
	setting
	etcd    string
	version string
	dir     string
	members []member
	client  *clientv3.Client
}

// A member is the injector process that starts one etcd and delays its syncs and peer traffic.
type member struct {
	*exec.Cmd
	syncs io.Writer // Write a duration here to change the fsync delay.
}

// port returns one of a member's three ports: 0 client, 1 peer behind the proxy, 2 advertised peer.
func port(member, which int) int { return *basePort + 10*member + which }

func address(member, which int) string { return fmt.Sprintf("127.0.0.1:%d", port(member, which)) }

func start(etcd string, s setting) *cluster {
	dir, err := os.MkdirTemp(*dataDir, "measure")
	must(err)
	c := &cluster{setting: s, etcd: etcd, dir: dir, members: make([]member, s.members)}
	for i := range c.members {
		c.boot(i)
	}
	c.client = connect(0)
	c.lead(0)
	return c
}

// boot starts or restarts a member.
func (c *cluster) boot(i int) {
	peers := make([]string, c.setting.members)
	for i := range peers {
		peers[i] = fmt.Sprintf("m%d=http://%s", i, address(i, 2))
	}
	peer := "http://" + address(i, 2)
	listen := peer
	args := []string{"hold", "-sync", c.sync(i).String(), "-random=" + strconv.FormatBool(c.random)}
	if c.setting.members > 1 && c.rtt > 0 {
		listen = "http://" + address(i, 1)
		args = append(args, "-listen", strconv.Itoa(port(i, 2)),
			"-to", strconv.Itoa(port(i, 1)), "-delay", ms(c.rtt/2).String())
	}
	args = append(args, "--", c.etcd, "--name", fmt.Sprintf("m%d", i),
		"--data-dir", filepath.Join(c.dir, strconv.Itoa(i)),
		"--listen-client-urls", "http://"+address(i, 0),
		"--advertise-client-urls", "http://"+address(i, 0),
		"--listen-peer-urls", listen, "--initial-advertise-peer-urls", peer,
		"--initial-cluster", strings.Join(peers, ","), "--logger", "zap", "--log-level", "error")
	cmd := exec.Command("/proc/self/exe", append(args, strings.Fields(*etcdFlags)...)...)
	cmd.Stderr = os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	syncs, err := cmd.StdinPipe()
	must(err)
	must(cmd.Start())
	c.members[i] = member{cmd, syncs}
}

// sync returns a member's configured fsync delay, which faults can override.
func (c *cluster) sync(i int) time.Duration {
	if i == 0 {
		return ms(c.leader)
	}
	return ms(c.follower)
}

func connect(member int) *clientv3.Client {
	client, err := clientv3.New(clientv3.Config{
		Endpoints: []string{address(member, 0)}, Logger: zap.NewNop(),
	})
	must(err)
	return client
}

// lead waits until a member responds, and makes it the leader.
func (c *cluster) lead(member int) {
	client := connect(member)
	defer client.Close()
	for try := 0; ; try++ {
		if try == 100 {
			panic(fmt.Sprintf("member %d does not answer, or not lead", member))
		}
		time.Sleep(100 * time.Millisecond)
		ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
		status, err := client.Status(ctx, address(member, 0))
		if err == nil && status.Leader == status.Header.MemberId {
			c.version = status.Version
			_, err = client.Put(ctx, key(0), "")
			cancel()
			if err == nil {
				return
			}
			continue
		}
		if err == nil && status.Leader != 0 {
			for i := range c.members {
				other := connect(i)
				other.MoveLeader(ctx, status.Header.MemberId) // Only the leader accepts this.
				other.Close()
			}
		}
		cancel()
	}
}

func (c *cluster) stop() {
	c.client.Close()
	for i := range c.members {
		c.kill(i)
	}
	must(os.RemoveAll(c.dir))
}

func (c *cluster) kill(i int) {
	c.members[i].Process.Kill()
	c.members[i].Wait()
	// etcd is killed when its injector exits. With a large heap, it takes a while to close its port.
	for answers(address(i, 0)) {
		time.Sleep(50 * time.Millisecond)
	}
}

func answers(address string) bool {
	connection, err := net.Dial("tcp", address)
	if err == nil {
		connection.Close()
	}
	return err == nil
}

type metrics map[string]float64

// metricsOf scrapes a member's /metrics.
func metricsOf(member int) metrics {
	answer, err := http.Get("http://" + address(member, 0) + "/metrics")
	must(err)
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	must(err)
	found := metrics{}
	for _, line := range strings.Split(string(text), "\n") {
		if name, value, ok := strings.Cut(line, " "); ok && name != "#" {
			found[name], _ = strconv.ParseFloat(value, 64)
		}
	}
	return found
}

// cpuOf is the CPU time of a process, in seconds.
func cpuOf(pid int) float64 {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	must(err)
	fields := strings.Fields(string(text[strings.LastIndexByte(string(text), ')'):]))
	user, _ := strconv.ParseFloat(fields[12], 64)
	system, _ := strconv.ParseFloat(fields[13], 64)
	return (user + system) / 100
}

func ms(n float64) time.Duration { return time.Duration(n * 1e6) }
