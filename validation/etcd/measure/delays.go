package main

import (
	"bufio"
	"io"
	"math/rand"
	"sync/atomic"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// delays postpones one member's syncs and peer traffic. To keep the overhead low, a single thread
// works through a queue sorted by due time.
type delays struct {
	calls    int          // File descriptor for seccomp notifications of syncs.
	sync     atomic.Int64 // Sync delay in ns.
	random   bool
	listener int
	to       int
	delay    time.Duration
	ends     map[int32]int32 // Maps each proxied socket to the socket that it forwards to.
	pending  []due
}

type due struct {
	at    time.Duration
	call  uint64 // ID of the sync to resume, or 0 to forward bytes.
	end   int32  // The socket to write the bytes to.
	bytes []byte
}

func (d *delays) run() {
	d.ends = map[int32]int32{}
	buffer := make([]byte, 1<<16)
	for {
		polled := []unix.PollFd{{Fd: int32(d.calls), Events: unix.POLLIN}}
		if d.listener != 0 {
			polled = append(polled, unix.PollFd{Fd: int32(d.listener), Events: unix.POLLIN})
		}
		for end := range d.ends {
			polled = append(polled, unix.PollFd{Fd: end, Events: unix.POLLIN})
		}
		var wait *unix.Timespec
		if len(d.pending) > 0 {
			left := unix.NsecToTimespec(int64(max(0, d.pending[0].at-monotonic())))
			wait = &left
		}
		unix.Ppoll(polled, wait, nil)
		for len(d.pending) > 0 && d.pending[0].at <= monotonic() {
			d.do(d.pending[0])
			d.pending = d.pending[1:]
		}
		for _, ready := range polled {
			switch {
			case ready.Revents == 0:
			case ready.Fd == int32(d.calls) && ready.Revents&unix.POLLIN == 0:
				d.calls = -1 // etcd has exited.
			case ready.Fd == int32(d.calls):
				d.hold()
			case ready.Fd == int32(d.listener):
				d.accept()
			default:
				d.read(ready.Fd, buffer)
			}
		}
	}
}

// hear reads new sync delays, one per line.
func (d *delays) hear(lines io.Reader) {
	for scanner := bufio.NewScanner(lines); scanner.Scan(); {
		sync, err := time.ParseDuration(scanner.Text())
		must(err)
		d.sync.Store(int64(sync))
	}
}

func (d *delays) do(what due) {
	if what.call != 0 {
		answer := response{id: what.call, flags: continueCall}
		unix.Syscall(unix.SYS_IOCTL, uintptr(d.calls), sendIoctl, uintptr(unsafe.Pointer(&answer)))
		return
	}
	if _, open := d.ends[what.end]; open {
		unix.Write(int(what.end), what.bytes)
	}
}

// later inserts an action into the queue, which is sorted by due time.
func (d *delays) later(what due) {
	i := len(d.pending)
	d.pending = append(d.pending, what)
	for ; i > 0 && d.pending[i-1].at > what.at; i-- {
		d.pending[i] = d.pending[i-1]
	}
	d.pending[i] = what
}

func (d *delays) hold() {
	call := notification{}
	_, _, errno := unix.Syscall(unix.SYS_IOCTL, uintptr(d.calls), receiveIoctl,
		uintptr(unsafe.Pointer(&call)))
	if errno == unix.EINTR || errno == unix.ENOENT {
		return
	}
	if errno != 0 {
		panic(errno)
	}
	held := time.Duration(d.sync.Load())
	if d.random {
		held = time.Duration(rand.ExpFloat64() * float64(held))
	}
	d.later(due{at: monotonic() + held, call: call.id})
}

func (d *delays) read(from int32, buffer []byte) {
	to, open := d.ends[from]
	if !open {
		return
	}
	n, err := unix.Read(int(from), buffer)
	if n > 0 {
		bytes := append([]byte(nil), buffer[:n]...)
		d.later(due{at: monotonic() + d.delay, end: to, bytes: bytes})
	} else if err != unix.EINTR {
		for _, end := range []int32{from, to} {
			unix.Close(int(end))
			delete(d.ends, end)
		}
	}
}

func (d *delays) accept() {
	near, _, err := unix.Accept4(d.listener, unix.SOCK_CLOEXEC)
	must(err)
	far := socket()
	if unix.Connect(far, loopback(d.to)) != nil {
		unix.Close(near) // The member is not up yet.
		unix.Close(far)
		return
	}
	for _, end := range []int{near, far} {
		must(unix.SetsockoptInt(end, unix.IPPROTO_TCP, unix.TCP_NODELAY, 1))
	}
	d.ends[int32(near)], d.ends[int32(far)] = int32(far), int32(near)
}

func listenAt(port int) int {
	fd := socket()
	must(unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_REUSEADDR, 1))
	must(unix.Bind(fd, loopback(port)))
	must(unix.Listen(fd, 100))
	return fd
}

func socket() int {
	fd, err := unix.Socket(unix.AF_INET, unix.SOCK_STREAM|unix.SOCK_CLOEXEC, 0)
	must(err)
	return fd
}

func loopback(port int) unix.Sockaddr {
	return &unix.SockaddrInet4{Port: port, Addr: [4]byte{127, 0, 0, 1}}
}

func monotonic() time.Duration {
	var now unix.Timespec
	must(unix.ClockGettime(unix.CLOCK_MONOTONIC, &now))
	return time.Duration(now.Nano())
}
