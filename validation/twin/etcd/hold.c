// hold SETTINGS PROGRAM ARGUMENT...: becomes PROGRAM, and delays its fsync and fdatasync calls.
// member.ts writes the file SETTINGS, also while the program runs. Needs Linux 5.19.
#include <err.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

// etcd can sync its log, its database and a snapshot at once. Without WAIT_KILLABLE, Go's signals
// would restart a delayed call.
enum { QUANTILES = 256, THREADS = 3, WAIT_KILLABLE = 1 << 5 };
static volatile struct { double is_stalled, delay_ns[QUANTILES]; } *disk;
static int calls;

static void *serve(void *unused) {
  for (;;) {
    struct seccomp_notif call = {0};
    if (ioctl(calls, SECCOMP_IOCTL_NOTIF_RECV, &call) != 0) continue;
    while (disk->is_stalled) usleep(2000);
    long ns = disk->delay_ns[random() % QUANTILES];
    if (ns > 0) nanosleep(&(struct timespec){ns / 1000000000, ns % 1000000000}, NULL);
    struct seccomp_notif_resp resume = {.id = call.id, .flags = SECCOMP_USER_NOTIF_FLAG_CONTINUE};
    ioctl(calls, SECCOMP_IOCTL_NOTIF_SEND, &resume);
  }
}

int main(int argc, char **argv) {
  disk = mmap(NULL, sizeof *disk, PROT_READ, MAP_SHARED, open(argv[1], O_RDONLY), 0);
  struct sock_filter rules[] = {
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fsync, 2, 0),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_fdatasync, 1, 0),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_USER_NOTIF),
  };
  struct sock_fprog filter = {sizeof rules / sizeof *rules, rules};
  prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  int flags = SECCOMP_FILTER_FLAG_NEW_LISTENER | WAIT_KILLABLE;
  calls = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, flags, &filter);
  if (disk == MAP_FAILED || calls < 0) err(1, "cannot delay fsync");
  pid_t program = getpid();
  if (fork() != 0) {
    execvp(argv[2], argv + 2);
    err(1, "%s", argv[2]);
  }
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (getppid() != program) return 0;
  prctl(PR_SET_TIMERSLACK, 1);
  sched_setscheduler(0, SCHED_RR, &(struct sched_param){50}); // Only the real root may do this.
  srandom(program);
  for (int i = 1; i < THREADS; i++) pthread_create(&(pthread_t){0}, NULL, serve, NULL);
  serve(NULL);
}
