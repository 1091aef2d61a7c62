// Mounts, grows and freezes the volumes of a container. The agent passes only devices that no VM has written.
#ifndef VT_VOLUME_H
#define VT_VOLUME_H

#include <stdbool.h>
#include <stddef.h>

#include "../src/mount_point.h"

struct volume {
    const char *file;
    const char *uuid;
    bool read_only;
    const char *path;  // absolute and normalized
};

// Locks the volume, grows its file system to the size of its file, and mounts it below "rootfs" with shifted owners. Exits on failure.
void volume_mount(const struct volume *volume, size_t index, long first_uid);

struct share {
    const char *loop;
    const char *file;
    bool read_only;
    const char *path;
};

// Mounts a volume that the host has already mounted for another container. Exits on failure.
void volume_share(const struct share *share, long first_uid);

// Mounts a part of a volume at another path of the container. Exits on failure.
void volume_bind(const struct bind *bind, long first_uid);

// vt-container grow LOOP FILE: grows the loop device and its mounted file system to the size of the file.
int volume_grow(const char *loop, const char *file);

// vt-container freeze LOOP FILE SECONDS: freezes the file system, prints one line, and thaws it when standard input ends or the time is
// up, so a killed agent leaves nothing frozen. Returns 0 only if the file system stayed frozen until the input ended.
int volume_freeze(const char *loop, const char *file, int seconds);

// vt-container thaw LOOP FILE: thaws the file system if it is mounted and frozen.
int volume_thaw(const char *loop, const char *file);

#endif
