#include "rehearsal.h"

#include <errno.h>
#include <fcntl.h>
#include <net/if.h>
#include <sched.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "initlog.h"
#include "mounts.h"
#include "net.h"
#include "process.h"

enum { LIMIT_S = 20 };

static char name[] = "rehearsal";
static char root[] = "/";
static char program[] = "/proc/self/exe";  // ends at once, for it is not the first process
static char *argv[] = {program, NULL};
static char *envp[] = {NULL};

static const struct config config = {.hostname = name,
                                     .workdir = root,
                                     .has_network = true,
                                     .address.s6_addr = {0xfd, [15] = 1},
                                     .gateway.s6_addr = {0xfe, 0x80, [15] = 1},
                                     .mtu = 1280};

// The only device of a new network namespace is lo, which takes everything but a gateway.
static bool network(char *why, size_t why_size) {
    struct ifreq renamed = {.ifr_name = "lo", .ifr_newname = "eth0"};
    if (ioctl(socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0), SIOCSIFNAME, &renamed) < 0) {
        snprintf(why, why_size, "lo: %s", strerror(errno));
        return false;
    }
    net_unprepare();
    const char *step = net_configure(&config, "02:00:00:00:00:01", why, why_size);
    return step == NULL || strcmp(step, "route") == 0;
}

static bool process(char *why, size_t why_size) {
    int nowhere = open("/dev/null", O_WRONLY | O_CLOEXEC);
    struct spawn spawn = {.argv = argv, .envp = envp, .in = -1, .out = nowhere, .err = nowhere};
    struct family family;
    if (process_spawn(&family, name, &config, &spawn, why, why_size) != 0) {
        return false;
    }
    waitpid(family.leader, NULL, 0);
    family_remove(&family);
    return true;
}

static bool steps(char *why, size_t why_size) {
    if (unshare(CLONE_NEWNS | CLONE_NEWNET | CLONE_NEWUTS) < 0) {
        snprintf(why, why_size, "unshare: %s", strerror(errno));
        return false;
    }
    return mounts_empty_root(&config, why, why_size) && network(why, why_size) && process(why, why_size);
}

bool rehearse(void) {
    pid_t child = fork();
    if (child == 0) {
        char why[256];
        alarm(LIMIT_S);
        bool done = steps(why, sizeof why);
        initlog("boot", done ? "rehearsed" : "rehearsal_failed", done ? "" : why);
        _exit(done ? 0 : 1);
    }
    int status;
    return child > 0 && waitpid(child, &status, 0) == child && status == 0;
}
