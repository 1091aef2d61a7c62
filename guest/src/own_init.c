#include "own_init.h"

#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <stdio.h>
#include <string.h>
#include <sys/mount.h>
#include <unistd.h>

bool own_init_wanted(const char *program) {
    const char *slash = strrchr(program, '/');
    const char *name = slash != NULL ? slash + 1 : program;
    // A script of another name may end with `exec /init`, so the image counts as well as the program.
    return strcmp(name, "init") == 0 || access("/package/admin/s6-overlay", F_OK) == 0;
}

bool own_init_mount_proc(void) { return mount("proc", "/proc", "proc", MS_NOSUID | MS_NODEV | MS_NOEXEC, NULL) == 0; }

static bool enter(pid_t pid, const char *name, int type) {
    char path[48];
    snprintf(path, sizeof path, "/proc/%d/ns/%s", pid, name);
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return false;
    }
    bool entered = setns(fd, type) == 0;
    int error = errno;
    close(fd);
    errno = error;
    return entered;
}

bool own_init_select_pids(pid_t pid) { return enter(pid, "pid", CLONE_NEWPID); }

bool own_init_enter_mounts(pid_t pid) { return enter(pid, "mnt", CLONE_NEWNS); }
