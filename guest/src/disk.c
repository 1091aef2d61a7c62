#include "disk.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/statfs.h>
#include <unistd.h>

#include "initlog.h"

// The argument is how many blocks the file system shall have; from the kernel's fs/ext4/ext4.h, which no header exports.
#define EXT4_IOC_RESIZE_FS _IOW('f', 16, uint64_t)

enum { EXT4_MAGIC_AT = 1024 + 0x38, EXT4_UUID_AT = 1024 + 0x68, EROFS_AT = 1024 };

bool disk_read_superblock(const char *device, unsigned char bytes[SUPERBLOCK_BYTES]) {
    int fd = open(device, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return false;
    }
    ssize_t got = pread(fd, bytes, SUPERBLOCK_BYTES, 0);
    close(fd);
    if (got != SUPERBLOCK_BYTES) {
        errno = EIO;
        return false;
    }
    return true;
}

static bool is_ext4(const unsigned char *block) { return block[EXT4_MAGIC_AT] == 0x53 && block[EXT4_MAGIC_AT + 1] == 0xef; }

const char *disk_type(const unsigned char *block) {
    static const unsigned char erofs[4] = {0xe2, 0xe1, 0xf5, 0xe0};
    if (memcmp(block, "hsqs", 4) == 0) {
        return "squashfs";
    }
    if (memcmp(block + EROFS_AT, erofs, 4) == 0) {
        return "erofs";
    }
    return is_ext4(block) ? "ext4" : NULL;
}

bool disk_is_ext4_with(const unsigned char *block, const unsigned char uuid[16]) {
    return is_ext4(block) && memcmp(block + EXT4_UUID_AT, uuid, 16) == 0;
}

uint64_t disk_size(const char *device) {
    uint64_t bytes = 0;
    int disk = open(device, O_RDONLY | O_CLOEXEC);
    if (disk < 0) {
        return 0;
    }
    bool known = ioctl(disk, BLKGETSIZE64, &bytes) == 0;
    close(disk);
    return known ? bytes : 0;
}

int disk_resize(const char *path, uint64_t bytes) {
    struct statfs fs;
    int root = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (root < 0) {
        return errno;
    }
    int error = EINVAL;
    if (fstatfs(root, &fs) == 0 && fs.f_bsize > 0) {
        uint64_t blocks = bytes / (uint64_t)fs.f_bsize;
        error = ioctl(root, EXT4_IOC_RESIZE_FS, &blocks) == 0 ? 0 : errno;
    }
    close(root);
    return error;
}

void disk_grow(const char *device, const char *path, uint64_t bytes) {
    int error = disk_resize(path, bytes > 0 ? bytes : disk_size(device));
    if (error != 0) {
        initlog("volumes", "not_grown", strerror(error));
    }
}
