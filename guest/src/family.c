#include "family.h"

#include <dirent.h>
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "container.h"
#include "files.h"

static const char CGROUPS[] = "/sys/fs/cgroup";

static bool use_cgroups;

void family_init(bool cgroups) { use_cgroups = cgroups; }

bool family_make(struct family *family, const char *name) {
    *family = (struct family){0};
    if (!use_cgroups) {
        return true;
    }
    snprintf(family->cgroup, sizeof family->cgroup, "%s/%s", CGROUPS, name);
    return mkdir(family->cgroup, 0755) == 0 || errno == EEXIST;
}

// Calls `visit` for each living process of the group; returns how many there were.
static int family_visit(const struct family *family, void (*visit)(pid_t pid, int signal), int signal) {
    int count = 0;
    if (family->cgroup[0] != '\0') {
        char path[96];
        snprintf(path, sizeof path, "%s/cgroup.procs", family->cgroup);
        FILE *file = fopen(path, "re");
        long pid;
        while (file != NULL && fscanf(file, "%ld", &pid) == 1) {
            count++;
            visit((pid_t)pid, signal);
        }
        if (file != NULL) {
            fclose(file);
        }
        return count;
    }
    DIR *proc = opendir("/proc");
    struct dirent *entry;
    while (proc != NULL && (entry = readdir(proc)) != NULL) {
        pid_t pid = (pid_t)atoi(entry->d_name);
        char path[64];
        char line[512];
        snprintf(path, sizeof path, "/proc/%d/stat", pid);
        if (pid <= 0 || file_read(path, line, sizeof line) <= 0) {
            continue;
        }
        char state;
        int session;
        const char *after_name = strrchr(line, ')');
        if (after_name != NULL && sscanf(after_name, ") %c %*d %*d %d", &state, &session) == 2 &&
            session == family->leader && state != 'Z' && state != 'X') {
            count++;
            visit(pid, signal);
        }
    }
    if (proc != NULL) {
        closedir(proc);
    }
    return count;
}

static void deliver(pid_t pid, int signal) { kill(pid, signal); }

static void ignore(pid_t pid, int signal) {
    (void)pid;
    (void)signal;
}

enum { HOLD_WAIT_MS = 500, HOLD_POLL_MS = 2 };

// cgroup-v2, "cgroup.freeze": the kernel stops a process when it next leaves the kernel, and says so in cgroup.events.
static bool hold(const char *cgroup, bool on) {
    char path[320];
    char events[256];
    snprintf(path, sizeof path, "%s/%s/cgroup.freeze", CGROUPS, cgroup);
    if (!file_write_existing(path, on ? "1" : "0")) {
        return false;
    }
    snprintf(path, sizeof path, "%s/%s/cgroup.events", CGROUPS, cgroup);
    for (int waited = 0; on; waited += HOLD_POLL_MS) {
        if (file_read(path, events, sizeof events) > 0 && strstr(events, "frozen 1") != NULL) {
            break;
        }
        if (waited >= HOLD_WAIT_MS) {
            return false;
        }
        poll(NULL, 0, HOLD_POLL_MS);
    }
    return true;
}

bool family_hold_all(bool on) {
    DIR *groups = use_cgroups ? opendir(CGROUPS) : NULL;
    bool done = groups != NULL;
    struct dirent *entry;
    while (done && (entry = readdir(groups)) != NULL) {
        if (entry->d_type == DT_DIR && entry->d_name[0] != '.') {
            done = hold(entry->d_name, on);
        }
    }
    if (groups != NULL) {
        closedir(groups);
    }
    if (!done && on) {
        family_hold_all(false);
    }
    return done;
}

void family_signal(const struct family *family, int signal) {
    if (family->leader == 0) {
        return;
    }
    if (signal == SIGKILL && family->cgroup[0] != '\0') {
        char path[96];
        snprintf(path, sizeof path, "%s/cgroup.kill", family->cgroup);
        if (file_write_existing(path, "1")) {
            return;
        }
    }
    family_visit(family, deliver, signal);
}

bool family_is_empty(const struct family *family) {
    return family->leader == 0 || family_visit(family, ignore, 0) == 0;
}

void family_remove(const struct family *family) {
    if (family->cgroup[0] != '\0') {
        rmdir(family->cgroup);  // a leftover directory costs nothing
    }
}

long family_oom_kills(const struct family *family) {
    if (family->cgroup[0] == '\0') {
        return container_oom_kills();
    }
    char path[96];
    char text[1024];
    snprintf(path, sizeof path, "%s/memory.events", family->cgroup);
    if (file_read(path, text, sizeof text) <= 0) {
        return 0;
    }
    const char *line = strstr(text, "oom_kill ");
    return line ? strtol(line + strlen("oom_kill "), NULL, 10) : 0;
}
