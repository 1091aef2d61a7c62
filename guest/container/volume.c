#include "volume.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <linux/loop.h>
#include <linux/securebits.h>
#include <poll.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/fsuid.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <unistd.h>

#include "../src/files.h"
#include "host.h"

// From the kernel's fs/ext4/ext4.h, which no header exports.
#define EXT4_IOC_RESIZE_FS _IOW('f', 16, uint64_t)

enum { UUID_OFFSET = 1024 + 0x68, UUID_BYTES = 16 };

static bool has_uuid(int disk, const char *expected) {
    unsigned char bytes[UUID_BYTES];
    char text[40];
    size_t length = 0;
    if (pread(disk, bytes, sizeof bytes, UUID_OFFSET) != sizeof bytes) {
        return false;
    }
    for (size_t i = 0; i < sizeof bytes; i++) {
        bool dash = i == 4 || i == 6 || i == 8 || i == 10;
        length += (size_t)snprintf(text + length, sizeof text - length, "%s%02x", dash ? "-" : "", bytes[i]);
    }
    return strcmp(text, expected) == 0;
}

static int open_root(int tree) { return openat(tree, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC); }

static bool resize_to_file(int root, int disk) {
    struct stat file;
    struct statfs fs;
    if (root < 0 || fstat(disk, &file) < 0 || fstatfs(root, &fs) < 0) {
        die("read the size of a volume");
    }
    uint64_t blocks = (uint64_t)file.st_size / (uint64_t)fs.f_bsize;
    return ioctl(root, EXT4_IOC_RESIZE_FS, &blocks) == 0;
}

// A file system that cannot grow is still usable, so a failure is only reported.
static void grow(int tree, int disk) {
    int root = open_root(tree);
    // Without CAP_SYS_RESOURCE the kernel refuses even the current size. The agent then grows volumes by converting them.
    if (!resize_to_file(root, disk) && errno != EPERM) {
        fprintf(stderr, "a volume's file system was not grown: %s\n", strerror(errno));
    }
    close(root);
}

// Until it is called with 0, new files belong to this user. The process retains its capabilities.
static void create_as(long uid) {
    int error = errno;
    int secure_bits = prctl(PR_GET_SECUREBITS, 0, 0, 0, 0);
    if (prctl(PR_SET_SECUREBITS, secure_bits | SECBIT_NO_SETUID_FIXUP, 0, 0, 0) < 0) {
        die("retain capabilities");
    }
    setfsuid((uid_t)uid);
    setfsgid((gid_t)uid);
    umask(022);
    if (prctl(PR_SET_SECUREBITS, secure_bits, 0, 0, 0) < 0) {
        die("restore the secure bits");
    }
    errno = error;
}

static void require_mounted(bool mounted, const char *path) {
    if (!mounted) {
        fprintf(stderr, "mount a volume at %s: %s\n", path, strerror(errno));
        exit(EXIT_NOT_MOUNTED);
    }
}

static void attach_shifted(int tree, const char *path, long first_uid) {
    require_mounted(tree >= 0 && shift_owners(tree, first_uid), path);
    create_as(first_uid);
    int target = mount_point_open("rootfs", path, false);
    create_as(0);
    require_mounted(target >= 0 && attach_mount(tree, target), path);
    close(target);
    close(tree);
}

void volume_bind(const struct bind *bind, long first_uid) {
    create_as(first_uid);
    require_mounted(mount_point_bind("rootfs", bind), bind->path);
    create_as(0);
}

void volume_mount(const struct volume *volume, size_t index, long first_uid) {
    char device[32];
    char record[32];
    // Writable even for a read-only mount, which must be able to replay the journal after a power failure.
    int disk = open_disk(volume->file, false);
    if (!has_uuid(disk, volume->uuid)) {
        fprintf(stderr, "%s: not the expected file system\n", volume->path);
        exit(EXIT_WRONG_FILE_SYSTEM);
    }
    int loop = loop_device(disk, false, device);
    int tree = mount_ext4(device, volume->read_only);
    if (tree >= 0 && !volume->read_only) {
        grow(tree, disk);
    }
    attach_shifted(tree, volume->path, first_uid);
    snprintf(record, sizeof record, "volume%zu", index);
    if (!file_create(record, device, strlen(device), 0600)) {
        die("%s", record);
    }
    close(loop);
    close(disk);
}

// Reaches a volume through its loop device, because the container controls every path that leads to its mount. The device stays open,
// so that it cannot be reassigned after the check. Returns -1 if it no longer belongs to the file.
static int mount_again(const char *loop, const char *file) {
    struct loop_info64 backing;
    struct stat expected;
    int device = open(loop, O_RDONLY | O_CLOEXEC);
    if (device < 0 || ioctl(device, LOOP_GET_STATUS64, &backing) < 0 || stat(file, &expected) < 0 ||
        backing.lo_device != expected.st_dev || backing.lo_inode != expected.st_ino) {
        return -1;
    }
    int tree = mount_ext4(loop, false);
    if (tree < 0 && errno == EBUSY) {  // it is mounted read-only, by request or after an I/O error
        tree = mount_ext4(loop, true);
    }
    if (tree < 0) {
        die("mount the file system on %s", loop);
    }
    return tree;
}

static int open_mounted(const char *loop, const char *file) {
    int tree = mount_again(loop, file);
    int root = tree < 0 ? -1 : open_root(tree);
    if (tree >= 0 && root < 0) {
        die("open the file system on %s", loop);
    }
    return root;
}

void volume_share(const struct share *share, long first_uid) {
    int tree = mount_again(share->loop, share->file);
    require_mounted(tree >= 0 && (!share->read_only || make_read_only(tree)), share->path);
    attach_shifted(tree, share->path, first_uid);
}

int volume_grow(const char *loop, const char *file) {
    int root = open_mounted(loop, file);
    if (root < 0) {
        return EXIT_NOT_MOUNTED;
    }
    int device = open(loop, O_RDONLY | O_CLOEXEC);
    if (device < 0 || ioctl(device, LOOP_SET_CAPACITY, 0) < 0) {
        die("resize %s", loop);
    }
    if (!resize_to_file(root, open(file, O_PATH | O_CLOEXEC))) {
        die("grow the file system");
    }
    return 0;
}

int volume_freeze(const char *loop, const char *file, int seconds) {
    sigset_t all;
    sigfillset(&all);
    sigprocmask(SIG_BLOCK, &all, NULL);
    setsid();
    int root = open_mounted(loop, file);
    if (root < 0) {
        return EXIT_NOT_MOUNTED;
    }
    if (ioctl(root, FIFREEZE, 0) < 0) {
        die("freeze");
    }
    struct pollfd input = {.fd = STDIN_FILENO, .events = POLLIN};
    bool released = write(STDOUT_FILENO, "frozen\n", 7) == 7 && poll(&input, 1, seconds * 1000) == 1;
    return ioctl(root, FITHAW, 0) == 0 && released ? 0 : 1;
}

int volume_thaw(const char *loop, const char *file) {
    int root = open_mounted(loop, file);
    if (root >= 0 && ioctl(root, FITHAW, 0) < 0 && errno != EINVAL) {
        die("thaw");
    }
    return 0;
}
