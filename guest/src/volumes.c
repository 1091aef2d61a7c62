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
#include "files.h"
#include "freeze.h"
#include "initlog.h"
#include "log.h"
#include "seed.h"

enum { UNMOUNT_TRIES = 50, UNMOUNT_PAUSE_US = 20000 };

static const char *mount_failed(const char *what, char *why, size_t why_size) {
    snprintf(why, why_size, "%s: %s", what, strerror(errno));
    return "mount_failed";
}

// Makes and opens a directory below `root` without following a link in any component; -1 and errno.
static int open_mount_point(const char *root, const char *path) {
    int at = open(root, O_PATH | O_DIRECTORY | O_CLOEXEC);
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

static bool is_empty(DIR *directory) {
    static const char *const ignored[] = {".", "..", "lost+found", SEED_STAGING};
    for (struct dirent *entry; (entry = readdir(directory)) != NULL;) {
        bool counts = true;
        for (size_t i = 0; i < sizeof ignored / sizeof *ignored; i++) {
            counts = counts && strcmp(entry->d_name, ignored[i]) != 0;
        }
        if (counts) {
            return false;
        }
    }
    return true;
}

// A new file system is empty and belongs to root. It gets the contents, owner and mode of the image's directory that it covers, except
// that a workload that is not root always owns it. One that holds anything is left alone.
static void initialize_if_new(const struct config *config, const char *path, int covered) {
    struct stat found;
    struct stat image;
    DIR *directory = opendir(path);
    if (directory == NULL) {
        return;
    }
    int root = dirfd(directory);
    if (is_empty(directory) && fstat(root, &found) == 0 && found.st_uid == 0 && fstat(covered, &image) == 0) {
        // Programs that want an empty directory for their data refuse one with this in it; e2fsck makes it when it needs it.
        unlinkat(root, "lost+found", AT_REMOVEDIR);
        if (!seed_volume(covered, root)) {
            log_system("volume %.256s starts empty: the image's files there were not copied: %s", path,
                       errno == EFBIG ? "they are too large or too many" : strerror(errno));
        }
        bool as_in_image = config->uid == 0 ? image.st_uid != 0 || image.st_gid != 0 : config->uid == image.st_uid;
        if (fchown(root, as_in_image ? image.st_uid : config->uid, as_in_image ? image.st_gid : config->gid) < 0 ||
            fchmod(root, (image.st_mode & 07777) | S_IRWXU) < 0) {
            initlog("volumes", "not_given", strerror(errno));
        }
    }
    closedir(directory);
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
        int target = open_mount_point("/", volume->path);
        if (target < 0) {
            return mount_failed(volume->path, why, why_size);
        }
        char by_descriptor[32];
        snprintf(by_descriptor, sizeof by_descriptor, "/proc/self/fd/%d", target);
        unsigned long flags = MS_NODEV | MS_NOATIME | (volume->read_only ? MS_RDONLY : 0);
        int result = mount(device, by_descriptor, "ext4", flags, volume->read_only ? "noload" : "discard");
        if (result < 0) {
            const char *detail = mount_failed(volume->path, why, why_size);
            close(target);
            return detail;
        }
        mounted[mounted_count++] = volume->path;
        if (!volume->read_only) {
            disk_grow(device, volume->path, 0);
            initialize_if_new(config, volume->path, target);
            freeze_volume(volume->uuid, volume->path);
        }
        close(target);
    }
    make_directories(config->workdir);  // a volume may have covered it; a failure shows when the workload starts
    return NULL;
}

void volumes_initialize_mounted(const struct config *config) {
    for (size_t i = 0; i < config->volume_count; i++) {
        const struct config_volume *volume = &config->volumes[i];
        if (volume->read_only) {
            continue;
        }
        int covered = open_mount_point("/run/vt/image", volume->path);
        if (covered < 0) {  // the image has no such directory, so the volume starts from an empty one
            covered = open_mount_point("/run/vt", "/empty");
        }
        if (covered >= 0) {
            initialize_if_new(config, volume->path, covered);
            close(covered);
        }
    }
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
