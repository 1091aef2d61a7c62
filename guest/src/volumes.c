#include "volumes.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "disk.h"
#include "freeze.h"
#include "initlog.h"

enum { UNMOUNT_TRIES = 50, UNMOUNT_PAUSE_US = 20000 };

static const char *mount_failed(const char *what, char *why, size_t why_size) {
    snprintf(why, why_size, "%s: %s", what, strerror(errno));
    return "mount_failed";
}

// Makes and opens a directory below / without following a link in any component; -1 and errno.
static int open_mount_point(const char *path) {
    int at = open("/", O_PATH | O_DIRECTORY | O_CLOEXEC);
    while (at >= 0 && *path != '\0') {
        path++;  // the slash
        char name[NAME_MAX + 1];
        size_t length = strcspn(path, "/");
        if (length > NAME_MAX) {
            close(at);
            errno = ENAMETOOLONG;
            return -1;
        }
        memcpy(name, path, length);
        name[length] = '\0';
        path += length;
        int next = -1;
        if (mkdirat(at, name, 0755) == 0 || errno == EEXIST) {
            next = openat(at, name, O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
        }
        int error = errno;
        close(at);
        errno = error;
        at = next;
    }
    return at;
}

// A new file system belongs to root, and a workload that is somebody else could never write to it. One that holds anything is left alone.
static void give_if_new(const struct config *config, const char *path) {
    struct stat found;
    int root = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    DIR *directory = root < 0 ? NULL : fdopendir(root);
    struct dirent *entry;
    bool empty = directory != NULL;
    while (empty && (entry = readdir(directory)) != NULL) {
        empty = strcmp(entry->d_name, ".") == 0 || strcmp(entry->d_name, "..") == 0 || strcmp(entry->d_name, "lost+found") == 0;
    }
    if (empty && fstat(root, &found) == 0 && found.st_uid == 0) {
        // Programs that want an empty directory for their data refuse one with this in it; e2fsck makes it when it needs it.
        unlinkat(root, "lost+found", AT_REMOVEDIR);
        if (fchown(root, config->uid, config->gid) < 0) {
            initlog("volumes", "not_given", strerror(errno));
        }
    }
    if (directory != NULL) {
        closedir(directory);
    } else if (root >= 0) {
        close(root);
    }
}

static const char *mounted[CONFIG_VOLUMES];
static size_t mounted_count;

const char *volumes_mount(const struct config *config, char *why, size_t why_size) {
    for (size_t i = 0; i < config->volume_count; i++) {
        const struct config_volume *volume = &config->volumes[i];
        char device[16];
        unsigned char block[SUPERBLOCK_BYTES];
        snprintf(device, sizeof device, "/dev/vd%c", (char)('c' + i));
        if (!disk_read_superblock(device, block)) {
            return mount_failed(device, why, why_size);
        }
        if (!disk_is_ext4_with(block, volume->uuid)) {
            snprintf(why, why_size, "%s: not the expected file system", device);
            return "fs_mismatch";
        }
        int target = open_mount_point(volume->path);
        if (target < 0) {
            return mount_failed(volume->path, why, why_size);
        }
        char by_descriptor[32];
        snprintf(by_descriptor, sizeof by_descriptor, "/proc/self/fd/%d", target);
        unsigned long flags = MS_NOSUID | MS_NODEV | MS_NOATIME | (volume->read_only ? MS_RDONLY : 0);
        int result = mount(device, by_descriptor, "ext4", flags, volume->read_only ? "noload" : "discard");
        int error = errno;
        close(target);
        errno = error;
        if (result < 0) {
            return mount_failed(volume->path, why, why_size);
        }
        mounted[mounted_count++] = volume->path;
        if (!volume->read_only) {
            disk_grow(device, volume->path, 0);
            give_if_new(config, volume->path);
            freeze_volume(volume->uuid, volume->path);
        }
    }
    return NULL;
}

// What still uses a volume was killed, and may take a moment to be gone. If it does not, the volume is at least made read-only, which puts
// its journal in order.
static void unmount_volume(const char *path) {
    for (int tries = 0; umount2(path, 0) < 0; tries++) {
        if (errno != EBUSY || tries == UNMOUNT_TRIES) {
            mount(NULL, path, NULL, MS_REMOUNT | MS_RDONLY | MS_NOSUID | MS_NODEV, NULL);
            umount2(path, MNT_DETACH);
            return;
        }
        usleep(UNMOUNT_PAUSE_US);
    }
}

void volumes_unmount(void) {
    while (mounted_count > 0) {
        unmount_volume(mounted[--mounted_count]);
    }
}
