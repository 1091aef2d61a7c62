// Starting processes.
#ifndef VT_PROCESS_H
#define VT_PROCESS_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

#include "config.h"
#include "family.h"

struct spawn {
    char *const *argv;
    char *const *envp;
    int in;             // -1: /dev/null
    int out;
    int err;
    bool terminal;      // `in` is a terminal that becomes the controlling one
    bool own_init;      // it is PID 1 of new namespaces, which all later processes join: see own_init.h
};

enum { EXEC_NOT_FOUND = 127, EXEC_NOT_RUN = 126 };

// Before anything is started: whether cgroups are used, and whether children must die with init (when it is not PID 1).
void process_init(bool cgroups, bool die_with_init);

// Makes a process and its cgroup, which waits to be the first that is spawned under this name. It has only the descriptors that are open now.
void process_prepare(const char *name);
// Starts argv as the workload's user, in its directory, as leader of a new session. 0, or EXEC_NOT_FOUND or EXEC_NOT_RUN when
// the program could not be run; `why` then names the step and error.
int process_spawn(struct family *family, const char *name, const struct config *config, const struct spawn *spawn, char *why,
                  size_t why_size);

#endif
