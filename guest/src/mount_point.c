#include "mount_point.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

// From the kernel's linux/mount.h, which conflicts with the C library's sys/mount.h.
enum { CLONE_TREE = 1, ATTRIBUTE_RDONLY = 1, MOVE_FROM_EMPTY_PATH = 4, MOVE_TO_EMPTY_PATH = 0x40 };

static void close_keeping_errno(int fd) {
    int error = errno;
    if (fd >= 0) {
        close(fd);
    }
    errno = error;
}

static int open_entry(int at, const char *name, bool file) {
    if (strcmp(name, "..") == 0) {
        errno = EINVAL;
        return -1;
    }
    int flags = O_PATH | O_NOFOLLOW | O_CLOEXEC | (file ? 0 : O_DIRECTORY);
    int fd = openat(at, name, flags);
    if (fd < 0 && errno == ENOENT && ((file ? mknodat(at, name, MOUNT_POINT_NEW_FILE, 0) : mkdirat(at, name, 0755)) == 0 || errno == EEXIST)) {
        fd = openat(at, name, flags);
    }
    struct stat found = {0};
    if (fd >= 0 && file && (fstat(fd, &found) < 0 || !S_ISREG(found.st_mode))) {
        close(fd);
        errno = S_ISDIR(found.st_mode) ? EISDIR : EINVAL;
        return -1;
    }
    return fd;
}

int mount_point_open(const char *root, const char *path, bool file) {
    char components[PATH_MAX];
    snprintf(components, sizeof components, "%s", path + 1);
    int at = open(root, O_PATH | O_DIRECTORY | O_CLOEXEC);
    for (char *rest = components; at >= 0 && rest != NULL;) {
        const char *name = strsep(&rest, "/");
        int next = open_entry(at, name, file && rest == NULL);
        close_keeping_errno(at);
        at = next;
    }
    return at;
}

int mount_point_clone(int at, const char *path) { return (int)syscall(SYS_open_tree, at, path, CLONE_TREE | O_CLOEXEC | AT_EMPTY_PATH); }

bool mount_point_bind(const char *root, const struct bind *bind) {
    const uint64_t attributes[4] = {bind->read_only ? ATTRIBUTE_RDONLY : 0};  // struct mount_attr
    int source = mount_point_open(root, bind->source, bind->file);
    int target = source < 0 ? -1 : mount_point_open(root, bind->path, bind->file);
    int tree = target < 0 ? -1 : mount_point_clone(source, "");
    bool bound = tree >= 0 && syscall(SYS_mount_setattr, tree, "", AT_EMPTY_PATH, attributes, sizeof attributes) == 0 &&
                 syscall(SYS_move_mount, tree, "", target, "", MOVE_FROM_EMPTY_PATH | MOVE_TO_EMPTY_PATH) == 0;
    close_keeping_errno(tree);
    close_keeping_errno(target);
    close_keeping_errno(source);
    return bound;
}
