#include "host.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/loop.h>
#include <sched.h>
#include <signal.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "../src/files.h"

enum { LOCK_TRIES = 50, LOCK_PAUSE_US = 20000, LOOP_TRIES = 64 };

// From the kernel's linux/mount.h, which does not go together with the C library's sys/mount.h.
struct id_map_attributes {
    uint64_t set;
    uint64_t clear;
    uint64_t propagation;
    uint64_t userns_fd;
};
enum { CLONE_TREE = 1, ATTRIBUTE_IDMAP = 0x00100000, MOVE_FROM_EMPTY_PATH = 4, MOVE_TO_EMPTY_PATH = 0x40 };
enum { FS_CLOEXEC = 1, FS_SET_FLAG = 0, FS_SET_STRING = 1, FS_CREATE = 6 };
enum { ATTRIBUTE_RDONLY = 1, ATTRIBUTE_NOSUID = 2, ATTRIBUTE_NODEV = 4, ATTRIBUTE_NOATIME = 0x10 };

void die(const char *format, ...) {
    int error = errno;
    va_list arguments;
    va_start(arguments, format);
    vfprintf(stderr, format, arguments);
    va_end(arguments);
    fprintf(stderr, ": %s\n", strerror(error));
    exit(1);
}

// A user namespace that only says which users of a file system are which of the host's.
static int user_map(long first_uid) {
    int ready[2];
    if (pipe2(ready, O_CLOEXEC) < 0) {
        die("pipe");
    }
    pid_t child = fork();
    if (child == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0);
        ssize_t told = unshare(CLONE_NEWUSER) == 0 ? write(ready[1], "", 1) : -1;
        while (told == 1) {
            pause();
        }
        _exit(1);
    }
    close(ready[1]);
    char byte;
    if (child < 0 || read(ready[0], &byte, 1) != 1) {
        die("user namespace");
    }
    close(ready[0]);
    char path[64];
    char map[64];
    snprintf(map, sizeof map, "0 %ld %d", first_uid, USERS);
    snprintf(path, sizeof path, "/proc/%d/uid_map", child);
    bool mapped = file_write_existing(path, map);
    snprintf(path, sizeof path, "/proc/%d/gid_map", child);
    mapped = mapped && file_write_existing(path, map);
    snprintf(path, sizeof path, "/proc/%d/ns/user", child);
    int fd = mapped ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    if (fd < 0) {
        die("users from %ld", first_uid);
    }
    kill(child, SIGKILL);
    waitpid(child, NULL, 0);
    return fd;
}

int open_disk(const char *file, bool read_only) {
    int fd = open(file, (read_only ? O_RDONLY : O_RDWR) | O_CLOEXEC);
    if (fd < 0) {
        die("%s", strrchr(file, '/') ? strrchr(file, '/') + 1 : file);
    }
    for (int tries = 0; !read_only && flock(fd, LOCK_EX | LOCK_NB) < 0; tries++) {
        if (errno != EWOULDBLOCK || tries == LOCK_TRIES) {
            fprintf(stderr, "disk is locked\n");
            exit(EXIT_LOCKED);
        }
        usleep(LOCK_PAUSE_US);
    }
    return fd;
}

// The device goes when nothing is mounted from it any more.
int loop_device(int disk, bool read_only, char path[32]) {
    int control = open("/dev/loop-control", O_RDWR | O_CLOEXEC);
    if (control < 0) {
        die("/dev/loop-control");
    }
    for (int tries = 0; tries < LOOP_TRIES; tries++) {
        int number = ioctl(control, LOOP_CTL_GET_FREE);
        if (number < 0) {
            die("no free loop device");
        }
        snprintf(path, 32, "/dev/loop%d", number);
        int device = open(path, (read_only ? O_RDONLY : O_RDWR) | O_CLOEXEC);
        struct loop_config config = {.fd = (uint32_t)disk,
                                     .info = {.lo_flags = LO_FLAGS_AUTOCLEAR | (read_only ? LO_FLAGS_READ_ONLY : 0)}};
        if (device >= 0 && ioctl(device, LOOP_CONFIGURE, &config) == 0) {
            close(control);
            return device;
        }
        if (device >= 0) {
            close(device);
        }
        if (errno != EBUSY && errno != ENOENT && errno != ENXIO) {  // somebody else took it, or it is being made
            die("%s", path);
        }
    }
    errno = EBUSY;
    die("loop device");
}

int mount_ext4(const char *device, bool read_only) {
    int context = (int)syscall(SYS_fsopen, "ext4", FS_CLOEXEC);
    if (context < 0) {
        return -1;
    }
    bool created = syscall(SYS_fsconfig, context, FS_SET_STRING, "source", device, 0) == 0 &&
                   syscall(SYS_fsconfig, context, FS_SET_STRING, "errors", "remount-ro", 0) == 0 &&
                   syscall(SYS_fsconfig, context, FS_SET_FLAG, read_only ? "ro" : "discard", NULL, 0) == 0 &&
                   syscall(SYS_fsconfig, context, FS_CREATE, NULL, NULL, 0) == 0;
    int attributes = ATTRIBUTE_NOSUID | ATTRIBUTE_NODEV | ATTRIBUTE_NOATIME | (read_only ? ATTRIBUTE_RDONLY : 0);
    int tree = created ? (int)syscall(SYS_fsmount, context, FS_CLOEXEC, attributes) : -1;
    int error = errno;
    close(context);
    errno = error;
    return tree;
}

int clone_mount(const char *path) { return (int)syscall(SYS_open_tree, AT_FDCWD, path, CLONE_TREE | O_CLOEXEC); }

bool shift_owners(int tree, long first_uid) {
    int users = user_map(first_uid);
    struct id_map_attributes attributes = {.set = ATTRIBUTE_IDMAP, .userns_fd = (uint64_t)users};
    bool shifted = syscall(SYS_mount_setattr, tree, "", AT_EMPTY_PATH, &attributes, sizeof attributes) == 0;
    int error = errno;
    close(users);
    errno = error;
    return shifted;
}

bool make_read_only(int tree) {
    struct id_map_attributes attributes = {.set = ATTRIBUTE_RDONLY};
    return syscall(SYS_mount_setattr, tree, "", AT_EMPTY_PATH, &attributes, sizeof attributes) == 0;
}

bool attach_mount(int tree, int directory) {
    return syscall(SYS_move_mount, tree, "", directory, "", MOVE_FROM_EMPTY_PATH | MOVE_TO_EMPTY_PATH) == 0;
}
