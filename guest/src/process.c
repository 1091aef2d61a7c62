#include "process.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <sched.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <linux/futex.h>
#include <linux/sched.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "files.h"
#include "own_init.h"

// exec_search has a path on it.
enum { CHILD_STACK = 32768 };

static const char DEFAULT_PATH[] = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

static bool die_with_init;
// The workload, if it is the image's own init; else 0.
static pid_t own_init;

void process_init(bool cgroups, bool die) {
    family_init(cgroups);
    die_with_init = die;
}

// ---- in the child

struct failure {
    int error;
    char step[16];
};

static void give_up(int report_fd, const char *step) {
    struct failure failure = {.error = errno};
    snprintf(failure.step, sizeof failure.step, "%s", step);
    ssize_t written = write(report_fd, &failure, sizeof failure);
    _exit(written == sizeof failure ? EXEC_NOT_RUN : EXEC_NOT_FOUND);
}

// As execvp, but with the workload's PATH and the workload's rights.
static void exec_search(char *const *argv, char *const *envp) {
    if (strchr(argv[0], '/') != NULL) {
        execve(argv[0], argv, envp);
        return;
    }
    const char *path = DEFAULT_PATH + 5;
    for (size_t i = 0; envp[i] != NULL; i++) {
        if (strncmp(envp[i], "PATH=", 5) == 0) {
            path = envp[i] + 5;
        }
    }
    int denied = 0;
    for (;;) {
        size_t length = strcspn(path, ":");
        char candidate[4096];
        int size = snprintf(candidate, sizeof candidate, "%.*s%s%s", (int)length, path, length ? "/" : "./", argv[0]);
        if (size > 0 && (size_t)size < sizeof candidate) {
            execve(candidate, argv, envp);
            if (errno == EACCES) {
                denied = EACCES;
            } else if (errno != ENOENT && errno != ENOTDIR) {
                return;
            }
        }
        if (path[length] == '\0') {
            break;
        }
        path += length + 1;
    }
    errno = denied ? denied : ENOENT;
}

static void reset_signals(void) {
    struct sigaction plain = {.sa_handler = SIG_DFL};
    for (int number = 1; number < NSIG; number++) {
        sigaction(number, &plain, NULL);
    }
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);
}

static void set_limits(void) {
    struct rlimit files = {65536, 1048576};
    if (setrlimit(RLIMIT_NOFILE, &files) < 0) {
        // Not ours to raise: all that is allowed.
        getrlimit(RLIMIT_NOFILE, &files);
        files.rlim_cur = files.rlim_max;
        setrlimit(RLIMIT_NOFILE, &files);
    }
    struct rlimit unlimited = {RLIM_INFINITY, RLIM_INFINITY};
    setrlimit(RLIMIT_NPROC, &unlimited);  // the kernel's default depends on memory: a few hundred in a small VM
    struct rlimit none = {0, 0};
    setrlimit(RLIMIT_CORE, &none);  // a core file would hold secrets
}

static void become_user(int report_fd, const struct config *config) {
    if (geteuid() == 0) {
        if (setgroups(config->group_count, config->groups) < 0) {
            give_up(report_fd, "groups");
        }
        if (setresgid(config->gid, config->gid, config->gid) < 0) {
            give_up(report_fd, "gid");
        }
        if (setresuid(config->uid, config->uid, config->uid) < 0) {
            give_up(report_fd, "uid");
        }
    }
    if (die_with_init) {
        prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0);
    }
}

// What needs no config.
static void leave_init(void) {
    reset_signals();
    setsid();
    file_write_existing("/proc/self/oom_score_adj", "0");
    set_limits();
}

static void run(int report_fd, const struct config *config, const struct spawn *spawn) {
    umask(022);
    int in = spawn->in >= 0 ? spawn->in : open("/dev/null", O_RDONLY | O_CLOEXEC);
    if (in < 0 || dup2(in, 0) < 0 || dup2(spawn->out, 1) < 0 || dup2(spawn->err, 2) < 0) {
        give_up(report_fd, "stdio");
    }
    if (spawn->terminal && ioctl(0, TIOCSCTTY, 0) < 0) {
        give_up(report_fd, "terminal");
    }
    // As root first, like runc: an image's WORKDIR may lie below a directory that its user cannot search.
    bool entered = chdir(config->workdir) == 0;
    become_user(report_fd, config);
    if (!entered && chdir(config->workdir) < 0) {
        give_up(report_fd, "workdir");
    }
    exec_search(spawn->argv, spawn->envp);
    give_up(report_fd, "exec");
}

struct birth {
    int report[2];  // a pipe, for a struct failure
    const struct config *config;
    const struct spawn *spawn;
};

static void begin_child(const struct birth *birth) {
    leave_init();
    if (birth->spawn->own_init ? !own_init_mount_proc() : own_init != 0 && !own_init_enter_mounts(own_init)) {
        give_up(birth->report[1], "namespace");
    }
    run(birth->report[1], birth->config, birth->spawn);
}

// The child that process_prepare has made. It shares init's memory, errno too, and init's root, so the two take turns.
enum turn { GONE, CHILD, INIT };
static struct {
    _Atomic int turn;  // a futex(2); the kernel makes it GONE when the child has its program, or has ended
    const char *name;
    struct family family;
    struct birth birth;
} early;

static void await_turn(int others) {
    while (early.turn == others) {
        syscall(SYS_futex, &early.turn, FUTEX_WAIT, others, NULL);
    }
}

// Returns when the other has had its turn. False: it was not the caller's to give.
static bool give_turn(int own, int others) {
    if (!atomic_compare_exchange_strong(&early.turn, &own, others)) {
        return false;
    }
    syscall(SYS_futex, &early.turn, FUTEX_WAKE, 1);
    await_turn(others);
    return true;
}

static void begin_early_child(const struct birth *birth) {
    leave_init();
    give_turn(CHILD, INIT);
    if (unshare(CLONE_FS) < 0) {
        give_up(birth->report[1], "root");
    }
    run(birth->report[1], birth->config, birth->spawn);
}

// ---- in init

// A child in this process's memory, with a stack of its own, born inside the cgroup: to copy the memory is a tenth of a start under
// emulation, and to move the child afterwards waits for every CPU, up to a quarter of a second. See clone(2), CLONE_VM and CLONE_INTO_CGROUP.
static pid_t clone_into(const char *cgroup, struct clone_args args, void (*begin)(const struct birth *), const struct birth *birth) {
    int fd = open(cgroup, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd < 0) {
        return -1;
    }
    args.flags |= CLONE_VM | CLONE_INTO_CGROUP;
    args.exit_signal = SIGCHLD;
    args.stack_size = CHILD_STACK;
    args.cgroup = (uint64_t)fd;
    long pid;
    __asm__ volatile(
        "syscall\n\t"
        "test %%rax, %%rax\n\t"
        "jnz 1f\n\t"
        "xor %%ebp, %%ebp\n\t"
        "mov %[birth], %%rdi\n\t"
        "call *%[begin]\n\t"
        "hlt\n"
        "1:"
        : "=a"(pid)
        : "0"((long)SYS_clone3), "D"(&args), "S"(sizeof args), [begin] "b"(begin), [birth] "d"(birth)
        : "rcx", "r11", "memory", "cc");
    close(fd);
    errno = pid < 0 ? (int)-pid : 0;
    return pid < 0 ? -1 : (pid_t)pid;
}

// Whatever fails here, process_spawn tries again, and says why not.
void process_prepare(const char *name) {
    static unsigned char stack[CHILD_STACK] __attribute__((aligned(16)));
    if (!family_make(&early.family, name) || pipe2(early.birth.report, O_CLOEXEC) < 0) {
        return;
    }
    struct clone_args args = {.flags = CLONE_FS | CLONE_CHILD_CLEARTID, .child_tid = (uintptr_t)&early.turn, .stack = (uintptr_t)stack};
    early.turn = CHILD;
    early.family.leader = clone_into(early.family.cgroup, args, begin_early_child, &early.birth);
    if (early.family.leader > 0) {
        early.name = name;
        await_turn(CHILD);
    }
}

// As process_spawn, of a child that is on its way; `pid` is -1 with errno if there is none.
static int await_program(struct family *family, pid_t pid, const int report[2], char *why, size_t why_size) {
    close(report[1]);
    struct failure failure = {.error = pid < 0 ? errno : 0, .step = "fork"};
    if (pid > 0) {
        // Ends at once when the program runs, since the pipe closes on exec.
        ssize_t got;
        do {
            got = read(report[0], &failure, sizeof failure);
        } while (got < 0 && errno == EINTR);
        if (got != sizeof failure) {
            failure.error = 0;
        }
    }
    close(report[0]);
    if (failure.error == 0) {
        family->leader = pid;
        return 0;
    }
    // A child that failed is reaped like any other.
    family_remove(family);
    snprintf(why, why_size, "%.15s: %s", failure.step, strerror(failure.error));
    return strcmp(failure.step, "exec") == 0 && failure.error == ENOENT ? EXEC_NOT_FOUND : EXEC_NOT_RUN;
}

// A process cannot become PID 1 after its birth, so an image's own init has no use for the prepared one.
static void discard_early_child(void) {
    if (early.name != NULL && early.turn == INIT) {
        kill(early.family.leader, SIGKILL);
        close(early.birth.report[0]);
        close(early.birth.report[1]);
    }
    early.name = NULL;
}

// Returns the child, or -1 with errno.
static pid_t start_child(const struct family *family, const struct birth *birth) {
    if (family->cgroup[0] == '\0') {
        pid_t pid = fork();
        if (pid == 0) {
            begin_child(birth);
        }
        return pid;
    }
    if (own_init != 0 && !own_init_select_pids(own_init)) {
        return -1;
    }
    static unsigned char stack[CHILD_STACK] __attribute__((aligned(16)));
    struct clone_args args = {.flags = CLONE_VFORK | (birth->spawn->own_init ? CLONE_NEWPID | CLONE_NEWNS : 0), .stack = (uintptr_t)stack};
    pid_t pid = clone_into(family->cgroup, args, begin_child, birth);
    int error = errno;
    if (own_init != 0) {
        own_init_select_pids(1);
    } else if (birth->spawn->own_init && pid > 0) {
        own_init = pid;
    }
    errno = error;
    return pid;
}

int process_spawn(struct family *family, const char *name, const struct config *config, const struct spawn *spawn, char *why,
                  size_t why_size) {
    if (spawn->own_init) {
        discard_early_child();
    }
    if (early.name != NULL && strcmp(name, early.name) == 0) {
        early.birth.config = config;
        early.birth.spawn = spawn;
        if (give_turn(INIT, CHILD)) {
            *family = early.family;
            family->leader = 0;
            return await_program(family, early.family.leader, early.birth.report, why, why_size);
        }
    }
    if (!family_make(family, name)) {
        snprintf(why, why_size, "cgroup: %s", strerror(errno));
        return EXEC_NOT_RUN;
    }
    struct birth birth = {.config = config, .spawn = spawn};
    if (pipe2(birth.report, O_CLOEXEC) < 0) {
        snprintf(why, why_size, "pipe: %s", strerror(errno));
        return EXEC_NOT_RUN;
    }
    return await_program(family, start_child(family, &birth), birth.report, why, why_size);
}
