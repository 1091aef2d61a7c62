// File systems of a guest: what the kernel offers, and the root.
#ifndef VT_MOUNTS_H
#define VT_MOUNTS_H

#include <stdbool.h>
#include <stddef.h>

#include "config.h"

// /proc /sys /dev /dev/pts /run and cgroups, before anything else. False: `why` names the mount.
bool mounts_early(char *why, size_t why_size);
// Gives back the memory of the initramfs, whose modules are loaded: only its directories stay.
void mounts_empty_initramfs(void);
// In a template, which is saved with its vdb: mounts that as a scratch that is thrown away.
bool mounts_prepare_scratch(char *why, size_t why_size);
// The image (vda, read-only) under the scratch (vdb or memory) becomes /, with the files of mounts_etc; /run/vt, /run/secrets
// and /dev/shm are memory, and all of /run if the scratch is kept.
bool mounts_root(const struct config *config, char *why, size_t why_size);
// As mounts_root with an image that holds nothing, while nothing is behind the disks; for rehearsal.h.
bool mounts_empty_root(const struct config *config, char *why, size_t why_size);
// The hostname, and /etc/hostname, hosts, resolv.conf and machine-id below `root`, "" for the guest's own.
bool mounts_etc(const struct config *config, const char *root, char *why, size_t why_size);
// Everything written reaches its disk; volumes are unmounted.
void mounts_end(void);

#endif
