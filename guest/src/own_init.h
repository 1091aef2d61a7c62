// An image with its own init system, such as s6-overlay, runs only as PID 1. It gets a PID namespace, and a mount namespace for its /proc.
#ifndef VT_OWN_INIT_H
#define VT_OWN_INIT_H

#include <stdbool.h>
#include <sys/types.h>

// Whether the program, in the current root, is an init system or starts one.
bool own_init_wanted(const char *program);

// In the first process of the new namespaces. All functions that can fail return false with errno.
bool own_init_mount_proc(void);

// In vt-init: its next children are born in the PID namespace of this process. 1 selects vt-init's own again.
bool own_init_select_pids(pid_t pid);

// In such a child, while it still has vt-init's /proc: enters the mount namespace of this process.
bool own_init_enter_mounts(pid_t pid);

#endif
