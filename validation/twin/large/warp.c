// warp CLOCK PROGRAM ARGUMENT...: becomes PROGRAM, an unchanged Go program, on a private clock.
// clock.ts writes the file CLOCK, also while the program runs. Needs Linux on x86-64, and no
// privilege. No file, no other process and no system clock is changed.
//
// warp loads the program into its own process, as the kernel would. Go reads the time through the
// vDSO, so the program gets a copy whose clock_gettime is ours. Go waits in three system calls,
// whose timeouts warp scales by patching the loaded code.
#define _GNU_SOURCE
#include <elf.h>
#include <err.h>
#include <fcntl.h>
#include <string.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

#define SECOND 1000000000L
#define PAGE 4096L
// A sleeper wakes at least this often, and so notices a new rate. Go tolerates early wake-ups.
#define LONGEST_WAIT (SECOND / 4)
// warp itself is linked at 0x70000000, so that a CALL from the program reaches the hooks.
#define PROGRAM_BASE 0x10000000
#define INTERPRETER_BASE 0x60000000
// Code that runs on Go's threads must use neither libc nor vector registers.
#define IN_GO __attribute__((target("general-regs-only"), used))
#define KEEPS_REGISTERS IN_GO __attribute__((no_caller_saved_registers, flatten))

// Private time is piecewise linear in real time. Rates are fixed-point numbers with 32 bits of
// fraction. The rate changes at `real`, which the writer puts in the near future, so that no reader
// sees time run backwards. Lines are a ring, so that a preempted reader still has a whole one.
enum { LINES = 64 };
struct line { long real, private, rate_before, rate, wait_scale, wall_offset; };
static const struct { _Atomic long newest; struct line lines[LINES]; } *clock_file;
static int (*kernel_clock)(clockid_t, struct timespec *);

IN_GO static long scaled(long ns, long rate) { return (__int128)ns * rate >> 32; }
IN_GO static long nanoseconds(const struct timespec *t) { return t->tv_sec * SECOND + t->tv_nsec; }
IN_GO static struct timespec split(long ns) { return (struct timespec){ns / SECOND, ns % SECOND}; }
IN_GO static const struct line *newest(void) { return &clock_file->lines[clock_file->newest]; }

IN_GO static int private_clock(clockid_t id, struct timespec *t) {
  if (id != CLOCK_REALTIME && id != CLOCK_MONOTONIC) return kernel_clock(id, t);
  kernel_clock(CLOCK_MONOTONIC, t);
  const struct line *line = newest();
  long since = nanoseconds(t) - line->real;
  long now = line->private + scaled(since, since < 0 ? line->rate_before : line->rate);
  *t = split(id == CLOCK_REALTIME ? now + line->wall_offset : now);
  return 0;
}

IN_GO static long real_wait(long ns) {
  __int128 real = (__int128)ns * newest()->wait_scale >> 32;
  return real < LONGEST_WAIT ? real : LONGEST_WAIT;
}

KEEPS_REGISTERS void scale_timespec(struct timespec *t) { *t = split(real_wait(nanoseconds(t))); }
KEEPS_REGISTERS void scale_milliseconds(int *ms) {
  if (*ms > 0) *ms = (real_wait(*ms * 1000000L) + 999999) / 1000000;
}

// Each hook replaces the instructions before a SYSCALL, and does their work too. The timeout of
// futex and epoll_pwait is in r10, and that of nanosleep in rdi.
extern char before_futex[], before_nanosleep[], before_epoll[], before_syscall6[];
__asm__(".text\n"
        "before_futex:\n"
        "  test %r10,%r10; jz 1f\n"
        "  push %rdi; mov %r10,%rdi; call scale_timespec; pop %rdi\n"
        "1: mov $202,%eax; ret\n"
        "before_nanosleep:\n"
        "  call scale_timespec\n"
        "  mov $35,%eax; ret\n"
        "before_epoll:\n"
        "  push %rdi; push %r10; mov %rsp,%rdi; call scale_milliseconds; pop %r10; pop %rdi\n"
        "  mov $281,%eax; ret\n"
        "before_syscall6:\n"
        "  mov %rsi,%r10; mov %rdi,%rdx; mov %rcx,%rsi; mov %rbx,%rdi\n"
        "  cmp $281,%eax; je before_epoll\n"
        "  ret\n");

// MOV of the call's number to EAX, and SYSCALL.
#define FUTEX "\xb8\xca\0\0\0\x0f\x05"
#define NANOSLEEP "\xb8\x23\0\0\0\x0f\x05"
#define EPOLL "\xb8\x19\x01\0\0\x0f\x05"
// The runtime's generic Syscall6, through which Go calls epoll_pwait from 1.20.
#define SYSCALL6 "\x49\x89\xf2\x48\x89\xfa\x48\x89\xce\x48\x89\xdf\x0f\x05"
#define HOOK(code, target) hook(text, size, code, sizeof code - 1, target)
enum { NOP = 0x90, CALL = 0xe8, CALL_BYTES = 5, SYSCALL_BYTES = 2 };

// Returns how often the code was found.
static int hook(char *text, long size, const char *code, long length, char *target) {
  int found = 0;
  for (char *at = text; (at = memmem(at, text + size - at, code, length)); found++) {
    int distance = target - (at + CALL_BYTES);
    memset(at, NOP, length - SYSCALL_BYTES);
    at[0] = CALL;
    memcpy(at + 1, &distance, sizeof distance);
  }
  return found;
}

// A wait that is not scaled would distort a run silently. So each must be found exactly once.
static void hook_waits(const char *path, char *text, long size) {
  int futex = HOOK(FUTEX, before_futex), sleep = HOOK(NANOSLEEP, before_nanosleep);
  int epoll = HOOK(EPOLL, before_epoll), generic = HOOK(SYSCALL6, before_syscall6);
  if (futex == 1 && sleep == 1 && epoll <= 1 && generic <= 1 && epoll + generic > 0) return;
  errx(1, "%s has no Go runtime that warp knows: it has %d futex, %d nanosleep and %d epoll calls",
       path, futex, sleep, epoll + generic);
}

static char *map(long at, long size, int protection, int flags, int file, long offset) {
  char *mapped = mmap((void *)at, size, protection, flags, file, offset);
  if (mapped == MAP_FAILED) err(1, "mmap");
  return mapped;
}

static char *map_file(const char *path, int flags, int *file) {
  *file = open(path, O_RDONLY);
  if (*file < 0) err(1, "%s", path);
  return map(0, lseek(*file, 0, SEEK_END), PROT_READ, flags, *file, 0);
}

struct image { long base, entry, headers, header_count; char *interpreter; };

// Maps a segment writable, and fills its tail with zeros.
static void load_segment(int file, const Elf64_Phdr *segment, long start) {
  const int writable = PROT_READ | PROT_WRITE, fixed = MAP_PRIVATE | MAP_FIXED;
  long page = start & -PAGE, file_end = start + segment->p_filesz;
  map(page, start + segment->p_memsz - page, writable, fixed | MAP_ANONYMOUS, -1, 0);
  if (segment->p_filesz > 0)
    map(page, file_end - page, writable, fixed, file, segment->p_offset & -PAGE);
  if (segment->p_memsz > segment->p_filesz) memset((void *)file_end, 0, -file_end & (PAGE - 1));
}

static void protect_segment(const Elf64_Phdr *segment, long start) {
  long page = start & -PAGE;
  int write = segment->p_flags & PF_W ? PROT_WRITE : 0;
  int execute = segment->p_flags & PF_X ? PROT_EXEC : 0;
  mprotect((void *)page, start + segment->p_memsz - page, PROT_READ | write | execute);
}

static struct image load(const char *path, long base, int is_go) {
  int file;
  char *bytes = map_file(path, MAP_PRIVATE, &file);
  Elf64_Ehdr *elf = (void *)bytes;
  if (memcmp(bytes, ELFMAG, SELFMAG) || elf->e_machine != EM_X86_64)
    errx(1, "%s is not an x86-64 program", path);
  if (elf->e_type == ET_EXEC) base = 0;
  struct image image = {base, base + elf->e_entry, 0, elf->e_phnum, NULL};
  Elf64_Phdr *segments = (void *)(bytes + elf->e_phoff);
  for (Elf64_Phdr *segment = segments; segment < segments + elf->e_phnum; segment++) {
    long start = base + segment->p_vaddr, size = segment->p_filesz;
    if (segment->p_type == PT_PHDR) image.headers = start;
    if (segment->p_type == PT_INTERP) image.interpreter = bytes + segment->p_offset;
    if (segment->p_type != PT_LOAD) continue;
    load_segment(file, segment, start);
    if (is_go && image.entry >= start && image.entry < start + size)
      hook_waits(path, (char *)start, size);
    protect_segment(segment, start);
  }
  close(file);
  return image;
}

// The copy only serves as a symbol table. Its functions point to the real vDSO, or to our clock.
static long private_vdso(char *real) {
  Elf64_Ehdr *elf = (void *)real;
  long size = elf->e_shoff + elf->e_shnum * sizeof(Elf64_Shdr);
  char *copy = map(0, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  memcpy(copy, real, size);
  Elf64_Shdr *sections = (void *)(copy + elf->e_shoff), *table = sections;
  while (table->sh_type != SHT_DYNSYM) table++;
  char *names = copy + sections[table->sh_link].sh_offset;
  Elf64_Sym *symbols = (void *)(copy + table->sh_offset);
  for (Elf64_Sym *symbol = symbols; symbol < symbols + table->sh_size / sizeof *symbol; symbol++) {
    if (ELF64_ST_TYPE(symbol->st_info) != STT_FUNC) continue;
    char *function = real + symbol->st_value;
    if (strcmp(names + symbol->st_name, "__vdso_clock_gettime") == 0) {
      kernel_clock = (void *)function;
      function = (void *)private_clock;
    }
    symbol->st_value = function - copy;
  }
  return (long)copy;
}

// The kernel describes a program in the auxiliary vector, which follows the environment.
static void describe(char **environment, struct image program, struct image first) {
  while (*environment++) {}
  for (Elf64_auxv_t *entry = (void *)environment; entry->a_type != AT_NULL; entry++) {
    uint64_t *value = &entry->a_un.a_val;
    if (entry->a_type == AT_PHDR) *value = program.headers;
    if (entry->a_type == AT_PHNUM) *value = program.header_count;
    if (entry->a_type == AT_ENTRY) *value = program.entry;
    if (entry->a_type == AT_BASE && program.interpreter) *value = first.base;
    if (entry->a_type == AT_SYSINFO_EHDR) *value = private_vdso((char *)*value);
  }
  if (kernel_clock == NULL) errx(1, "this kernel has no vDSO");
}

int main(int argc, char **argv, char **environment) {
  if (argc < 3) errx(2, "usage: warp CLOCK PROGRAM ARGUMENT...");
  int file;
  clock_file = (void *)map_file(argv[1], MAP_SHARED, &file);
  if (lseek(file, 0, SEEK_END) != sizeof *clock_file) errx(1, "%s is not a clock", argv[1]);
  close(file);
  struct image program = load(argv[2], PROGRAM_BASE, 1), first = program;
  if (program.interpreter) first = load(program.interpreter, INTERPRETER_BASE, 0);
  describe(environment, program, first);
  // The program starts on the kernel's stack, without our two arguments.
  argv[1] = (char *)(long)(argc - 2);
  __asm__ volatile("mov %0,%%rsp; xor %%edx,%%edx; jmp *%1"
                   : : "D"(argv + 1), "a"(first.entry) : "memory");
}
