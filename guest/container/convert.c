#include "convert.h"

#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <linux/audit.h>
#include <linux/capability.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <signal.h>
#include <stddef.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "host.h"
#include "tree.h"

// Below the user of the agent's other disk tools (ToolSandbox) and the range of the VMs.
enum { CONVERTER_UID = 64098, READER_MEMORY = 1 << 30 };

#define ALLOW(call) BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_##call, 0, 1), BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)

// The process is killed with its parent. That setting comes last, because a change of user clears it.
static bool drop_privileges(uint32_t capabilities, pid_t parent) {
    struct __user_cap_header_struct header = {.version = _LINUX_CAPABILITY_VERSION_3};
    struct __user_cap_data_struct sets[_LINUX_CAPABILITY_U32S_3] = {{.effective = capabilities, .permitted = capabilities}};
    return prctl(PR_SET_KEEPCAPS, 1, 0, 0, 0) == 0 && setgroups(0, NULL) == 0 && setgid(CONVERTER_UID) == 0 && setuid(CONVERTER_UID) == 0 &&
           syscall(SYS_capset, &header, sets) == 0 && prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
           prctl(PR_SET_DUMPABLE, 0, 0, 0, 0) == 0 && prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0) == 0 && getppid() == parent;
}

static bool restrict_system_calls(void) {
    struct sock_filter filter[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, arch)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, AUDIT_ARCH_X86_64, 1, 0),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_KILL_PROCESS),
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        ALLOW(pread64),
        ALLOW(write),
        ALLOW(brk),
        ALLOW(mmap),
        ALLOW(mprotect),
        ALLOW(madvise),
        ALLOW(munmap),
        ALLOW(exit_group),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_KILL_PROCESS),
    };
    struct sock_fprog program = {.len = sizeof filter / sizeof *filter, .filter = filter};
    return prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program, 0, 0) == 0;
}

// Called before the target is opened, so the reader never has it. The reader reports only an exit status.
static pid_t start_reader(const char *source, int out, bool for_archive) {
    int device = open_disk(source, true);
    pid_t parent = getpid();
    pid_t reader = fork();
    if (reader < 0) {
        die("start the reader");
    }
    if (reader == 0) {
        struct rlimit memory = {READER_MEMORY, READER_MEMORY};
        if (dup2(device, STDIN_FILENO) < 0 || dup2(out, STDOUT_FILENO) < 0 || setrlimit(RLIMIT_AS, &memory) < 0 ||
            !drop_privileges(0, parent) || syscall(SYS_close_range, STDERR_FILENO, ~0u, 0) < 0 || !restrict_system_calls()) {
            die("confine the reader");
        }
        tree_read_ext4(STDIN_FILENO, STDOUT_FILENO, for_archive);
        _exit(0);
    }
    close(device);
    return reader;
}

// Makes the target this process's root directory, and returns that.
static int enter_target(const char *target) {
    char device[32];
    int disk = open_disk(target, false);
    int loop = loop_device(disk, false, device);
    int tree = mount_ext4(device, false);
    int root = tree >= 0 && fchdir(tree) == 0 && chroot(".") == 0 ? open("/", O_RDONLY | O_DIRECTORY | O_CLOEXEC) : -1;
    if (root < 0 || rmdir("lost+found") < 0) {
        die("mount the new file system");
    }
    close(loop);
    close(disk);
    return root;
}

// Confines this process to the target, and returns its root.
static int start_writer(const char *target, pid_t agent) {
    int root = enter_target(target);
    if (!drop_privileges(CAP_TO_MASK(CAP_CHOWN) | CAP_TO_MASK(CAP_DAC_OVERRIDE) | CAP_TO_MASK(CAP_FOWNER) | CAP_TO_MASK(CAP_FSETID) |
                             CAP_TO_MASK(CAP_MKNOD) | CAP_TO_MASK(CAP_SETFCAP),
                         agent)) {
        die("confine the writer");
    }
    return root;
}

int convert(const char *source, const char *target) {
    int ends[2];
    if (pipe2(ends, O_CLOEXEC) < 0) {
        die("start the reader");
    }
    int stream = ends[0];
    pid_t agent = getppid();
    pid_t reader = start_reader(source, ends[1], false);
    close(ends[1]);
    int root = start_writer(target, agent);
    int result = tree_write(stream);
    close(stream);
    if (result != 0) {
        kill(reader, SIGKILL);  // no effect on the status of a reader that has failed first
    }
    int status;
    if (waitpid(reader, &status, 0) < 0) {
        die("wait for the reader");
    }
    if (WIFEXITED(status) && WEXITSTATUS(status) != 0) {
        return WEXITSTATUS(status);
    }
    if (result == 0 && status != 0) {
        return EXIT_DAMAGED;
    }
    if (result == 0 && syncfs(root) < 0) {
        die("flush the new file system");
    }
    return result;
}

int write_tree(const char *target) {
    int root = start_writer(target, getppid());
    int result = tree_write(STDIN_FILENO);
    if (result == 0 && syncfs(root) < 0) {
        die("flush the new file system");
    }
    return result;
}

int read_tree(const char *source) {
    int status;
    if (waitpid(start_reader(source, STDOUT_FILENO, true), &status, 0) < 0) {
        die("wait for the reader");
    }
    return WIFEXITED(status) ? WEXITSTATUS(status) : EXIT_DAMAGED;
}
