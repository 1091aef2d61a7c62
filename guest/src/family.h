// Whole groups of processes: holding them, and ending them.
#ifndef VT_FAMILY_H
#define VT_FAMILY_H

#include <stdbool.h>
#include <sys/types.h>

// A process and everything that came from it: a cgroup where there are cgroups, else its session.
struct family {
    pid_t leader;       // 0: nothing was started
    char cgroup[64];    // directory, "" without cgroups
};

// Before any is made: whether there are cgroups.
void family_init(bool cgroups);
// One that has no leader yet. False with errno.
bool family_make(struct family *family, const char *name);

// Stops everything that was started where it is, or lets it go on. False without cgroups, or if something does not stop in time: then
// nothing is stopped.
bool family_hold_all(bool on);

void family_signal(const struct family *family, int signal);
bool family_is_empty(const struct family *family);
// Removes the group's cgroup, if it is empty.
void family_remove(const struct family *family);
// How many processes of the group the kernel's out-of-memory killer has taken; 0 where that is not counted.
long family_oom_kills(const struct family *family);

#endif
