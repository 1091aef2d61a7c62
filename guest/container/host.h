// Loop devices and mounts on the host, shared by the commands of vt-container.
#ifndef VT_HOST_H
#define VT_HOST_H

#include <stdbool.h>

enum { USERS = 65536 };

// Exit statuses that dev.vt.runtime.container distinguishes. Any other failure is 1.
enum exit_status {
    EXIT_LOCKED = 75,
    EXIT_WRONG_FILE_SYSTEM = 76,
    EXIT_NOT_MOUNTED = 77,
    EXIT_DAMAGED = 78,
    EXIT_UNSUPPORTED = 79,
    EXIT_NO_SPACE = 80,
};

// Prints the message and errno, and exits with status 1.
void die(const char *format, ...) __attribute__((noreturn, format(printf, 1, 2)));
// Opens a disk file, and locks it unless it is read-only. Exits with EXIT_LOCKED if another process holds the lock.
int open_disk(const char *file, bool read_only);
// Returns an open loop device for the disk, and its name in `path`.
int loop_device(int disk, bool read_only, char path[32]);

// The functions below work with detached mounts, which exist as long as their descriptor. They return -1 or false and set errno.

// Mounts an ext4 device. If it is mounted already, the result is another mount of the same file system.
int mount_ext4(const char *device, bool read_only);
int clone_mount(const char *path);
// Makes owner 0 on disk appear as `first_uid`, and so on for USERS ids.
bool shift_owners(int tree, long first_uid);
bool attach_mount(int tree, int directory);

bool make_read_only(int tree);

#endif
