// Holding a volume's file system still for a snapshot of its device (runtime.md §8). The host has no say in how long: a timer of this
// guest's thaws it though the host is gone.
#ifndef VT_FREEZE_H
#define VT_FREEZE_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

enum { FREEZE_MS_MAX = 30000 };

// Told once per freeze_begin that returned NULL: whether the file system is frozen now.
typedef void freeze_done(int64_t message, bool frozen);

// A mounted volume that may be frozen; the disk on which the guest keeps what it writes has a UUID of zeros. `path` must outlive the guest.
void freeze_volume(const unsigned char uuid[16], const char *path);
// Freezes in a child, for it may take long, and thaws after `timeout_ms`. NULL, or why not.
const char *freeze_begin(const unsigned char uuid[16], int timeout_ms, int64_t message, freeze_done *done);
// Thaws; if the freeze is still on its way, as soon as it has come. False if neither is so.
bool freeze_end(const unsigned char uuid[16]);
// Before the workload is told to stop, and before anything is unmounted.
void freeze_end_all(void);
// Whether the child was one of these.
bool freeze_child_ended(pid_t pid, int status);

#endif
