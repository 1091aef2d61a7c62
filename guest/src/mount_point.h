// Mount points and bind mounts in untrusted trees. Used by init in a machine, and by the host for a container.
#ifndef VT_MOUNT_POINT_H
#define VT_MOUNT_POINT_H

#include <stdbool.h>
#include <sys/stat.h>

// Marks a file that has yet to get its content and owner. No program gives a file this mode.
#define MOUNT_POINT_NEW_FILE (S_IFREG | S_ISVTX)

struct bind {
    char *source;  // absolute and normalized, like the path
    char *path;
    bool read_only;
    bool file;
};

// Opens a directory or regular file below `root` with O_PATH, and follows no symbolic link. It creates what is missing.
// Returns -1 and sets errno on failure.
int mount_point_open(const char *root, const char *path, bool file);

// Mounts the source at the path, both below `root`. Returns false and sets errno on failure.
bool mount_point_bind(const char *root, const struct bind *bind);

// Returns a descriptor of a mount that does not show the mounts below it, or -1.
int mount_point_clone(int at, const char *path);

#endif
