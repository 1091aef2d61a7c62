#include "container.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/capability.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "files.h"
#include "volumes.h"

static bool in_container;

void container_init(void) { in_container = true; }

bool is_container(void) { return in_container; }

static bool failed(const char *what, char *why, size_t why_size) {
    snprintf(why, why_size, "%s: %s", what, strerror(errno));
    return false;
}

bool container_root(const struct config *config, char *why, size_t why_size) {
    volumes_initialize_mounted(config);  // first: a working directory on a new volume would make it look used
    if (!make_tmp()) {
        return failed("/tmp", why, why_size);
    }
    return config->bind_count > 0 || volumes_have_deferred() || make_directories(config->workdir) || failed("workdir", why, why_size);
}

bool container_close(char *why, size_t why_size) {
    struct __user_cap_header_struct header = {.version = _LINUX_CAPABILITY_VERSION_3};
    struct __user_cap_data_struct sets[_LINUX_CAPABILITY_U32S_3];
    const uint32_t net_admin = CAP_TO_MASK(CAP_NET_ADMIN);
    if (prctl(PR_CAPBSET_DROP, CAP_NET_ADMIN, 0, 0, 0) < 0 || syscall(SYS_capget, &header, sets) < 0) {
        return failed("capabilities", why, why_size);
    }
    sets[0].effective &= ~net_admin;
    sets[0].permitted &= ~net_admin;
    sets[0].inheritable &= ~net_admin;
    if (syscall(SYS_capset, &header, sets) < 0) {
        return failed("capabilities", why, why_size);
    }
    int nothing = open("/dev/null", O_RDWR | O_CLOEXEC);
    if (nothing < 0 || dup2(nothing, STDOUT_FILENO) < 0 || dup2(nothing, STDERR_FILENO) < 0) {
        return failed("/dev/null", why, why_size);
    }
    close(nothing);
    return true;
}

// The number in the first of these files that is there, after a word or at its beginning.
static unsigned long long number(const char *v2, const char *v1, const char *word) {
    char text[8192];
    char path[128];
    snprintf(path, sizeof path, "/sys/fs/cgroup/%s", v2);
    if (file_read(path, text, sizeof text) <= 0) {
        snprintf(path, sizeof path, "/sys/fs/cgroup/%s", v1);
        if (file_read(path, text, sizeof text) <= 0) {
            return 0;
        }
    }
    const char *at = strstr(text, word);
    return at ? strtoull(at + strlen(word), NULL, 10) : 0;
}

long container_oom_kills(void) {
    return in_container ? (long)number("memory.events", "memory/memory.oom_control", "oom_kill ") : 0;
}

void container_usage(struct buf *out) {
    unsigned long long limit = number("memory.max", "memory/memory.limit_in_bytes", "");
    unsigned long long used = number("memory.current", "memory/memory.usage_in_bytes", "");
    // What was read from files and not used lately is given up before anybody is killed.
    unsigned long long spare = number("memory.stat", "memory/memory.stat", "\ninactive_file ");
    used = used > spare ? used - spare : 0;
    unsigned long long cpu_ms = number("cpu.stat", "none", "usage_usec ") / 1000;
    if (cpu_ms == 0) {
        cpu_ms = number("none", "cpuacct/cpuacct.usage", "") / 1000000;
    }
    buf_format(out, ",\"memory_total_bytes\":%llu,\"memory_available_bytes\":%llu,\"cpu_millis\":%llu,\"processes\":%llu", limit,
               limit > used ? limit - used : 0, cpu_ms, number("pids.current", "pids/pids.current", ""));
}
