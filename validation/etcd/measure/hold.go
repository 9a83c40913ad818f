package main

import (
	"flag"
	"os"
	"os/exec"
	"runtime"
	"syscall"
	"unsafe"

	"golang.org/x/sys/unix"
)

// Linux: include/uapi/linux/seccomp.h. x/sys/unix has no structures for notifications.
const (
	setModeFilter    = 1
	flagNewListener  = 1 << 3
	flagWaitKillable = 1 << 5 // Otherwise Go's signals would restart a delayed syscall.
	receiveIoctl     = 0xc0502100
	sendIoctl        = 0xc0182101
	continueCall     = 1
)

type notification struct {
	id      uint64
	pid     uint32
	flags   uint32
	nr      int32
	arch    uint32
	pointer uint64
	args    [6]uint64
}

type response struct {
	id    uint64
	value int64
	err   int32
	flags uint32
}

// hold runs a program and delays each of its fsync and fdatasync calls. It also proxies incoming
// peer connections, with a delay in both directions.
func hold(args []string) {
	flags := flag.NewFlagSet("hold", flag.ExitOnError)
	sync := flags.Duration("sync", 0, "how long a sync is held")
	random := flags.Bool("random", false, "exponential, with this mean")
	listen := flags.Int("listen", 0, "port at which other members reach this one")
	to := flags.Int("to", 0, "its own port for them")
	delay := flags.Duration("delay", 0, "one way, between the two")
	must(flags.Parse(args))
	// Pdeathsig kills the child when the thread that started it exits, so pin this thread.
	runtime.LockOSThread()
	pair, err := unix.Socketpair(unix.AF_UNIX, unix.SOCK_STREAM|unix.SOCK_CLOEXEC, 0)
	must(err)
	cmd := exec.Command("/proc/self/exe", append([]string{"filtered"}, flags.Args()...)...)
	cmd.ExtraFiles = []*os.File{os.NewFile(uintptr(pair[1]), "pair")}
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	must(cmd.Start())
	control := make([]byte, unix.CmsgSpace(4))
	_, n, _, _, err := unix.Recvmsg(pair[0], make([]byte, 1), control, 0)
	must(err)
	messages, err := unix.ParseSocketControlMessage(control[:n])
	must(err)
	fds, err := unix.ParseUnixRights(&messages[0])
	must(err)
	// Use real-time priority, so that the injector runs ahead of the processes that it delays.
	must(unix.SchedSetAttr(0, &unix.SchedAttr{Size: unix.SizeofSchedAttr, Policy: unix.SCHED_RR,
		Priority: 50}, 0))
	d := delays{calls: fds[0], random: *random, to: *to, delay: *delay}
	d.sync.Store(int64(*sync))
	go d.hear(os.Stdin)
	if *listen != 0 {
		d.listener = listenAt(*listen)
	}
	d.run()
}

// filtered installs a seccomp filter for syncs, sends its listener over fd 3 and execs the program.
func filtered(args []string) {
	runtime.LockOSThread()
	must(unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0))
	filter := []unix.SockFilter{
		{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS, K: 0},
		{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: unix.SYS_FSYNC, Jt: 2},
		{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: unix.SYS_FDATASYNC, Jt: 1},
		{Code: unix.BPF_RET | unix.BPF_K, K: unix.SECCOMP_RET_ALLOW},
		{Code: unix.BPF_RET | unix.BPF_K, K: unix.SECCOMP_RET_USER_NOTIF},
	}
	rules := unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
	fd, _, errno := unix.Syscall(unix.SYS_SECCOMP, setModeFilter, flagNewListener|flagWaitKillable,
		uintptr(unsafe.Pointer(&rules)))
	if errno != 0 {
		panic(errno)
	}
	must(unix.Sendmsg(3, []byte{0}, unix.UnixRights(int(fd)), nil, 0))
	must(unix.Close(3))
	program, err := exec.LookPath(args[0])
	must(err)
	must(syscall.Exec(program, args, os.Environ()))
}
