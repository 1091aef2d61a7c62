#include "volumes.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/sendfile.h>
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

// Whether the entry of the directory at `path` leads to another bind mount, and so was created as its mount point.
static bool leads_to_mount(const struct config *config, const char *path, const char *name) {
    char entry[PATH_MAX];
    size_t length = (size_t)snprintf(entry, sizeof entry, "%s/%s", path, name);
    for (size_t i = 0; i < config->bind_count; i++) {
        const char *other = config->binds[i].path;
        if (strncmp(other, entry, length) == 0 && (other[length] == '\0' || other[length] == '/')) {
            return true;
        }
    }
    return false;
}

static bool is_empty(const struct config *config, const char *path, DIR *directory) {
    static const char *const ignored[] = {".", "..", "lost+found", SEED_STAGING};
    for (struct dirent *entry; (entry = readdir(directory)) != NULL;) {
        bool counts = !leads_to_mount(config, path, entry->d_name);
        for (size_t i = 0; i < sizeof ignored / sizeof *ignored; i++) {
            counts = counts && strcmp(entry->d_name, ignored[i]) != 0;
        }
        if (counts) {
            return false;
        }
    }
    return true;
}

static bool give_to_workload(const struct config *config, int fd, const struct stat *image) {
    bool as_in_image = config->uid == 0 ? image->st_uid != 0 || image->st_gid != 0 : config->uid == image->st_uid;
    return fchown(fd, as_in_image ? image->st_uid : config->uid, as_in_image ? image->st_gid : config->gid) == 0 &&
           fchmod(fd, (image->st_mode & 07777) | (S_ISDIR(image->st_mode) ? S_IRWXU : S_IRUSR | S_IWUSR)) == 0;
}

static struct deferred_copy {
    const char *path;
    int covered;
} deferred[CONFIG_VOLUMES];
static size_t deferred_count;

// A new file system is empty and belongs to root. It gets the contents, owner and mode of the image's directory that it covers, except
// that a workload that is not root always owns it. One that holds anything is left alone.
static void initialize_if_new(const struct config *config, const char *path, int covered, bool may_block) {
    struct stat found;
    struct stat image;
    bool has_binds = strncmp(path, CONFIG_VOLUME_ROOT "/", sizeof CONFIG_VOLUME_ROOT) == 0;
    DIR *directory = has_binds ? NULL : opendir(path);
    if (directory == NULL) {
        return;
    }
    int root = dirfd(directory);
    if (is_empty(config, path, directory) && fstat(root, &found) == 0 && found.st_uid == 0 && fstat(covered, &image) == 0) {
        // Programs that want an empty directory for their data refuse one with this in it; e2fsck makes it when it needs it.
        unlinkat(root, "lost+found", AT_REMOVEDIR);
        if (!may_block && !seed_volume(covered, root)) {
            deferred[deferred_count++] = (struct deferred_copy){.path = path, .covered = fcntl(covered, F_DUPFD_CLOEXEC, 0)};
            closedir(directory);
            return;
        }
        if (may_block && !seed_volume_unbounded(covered, root)) {
            dprintf(log_stderr_fd(), "vt: volume %s starts empty: the image's files there were not copied: %s\n", path, strerror(errno));
        }
        if (!give_to_workload(config, root, &image)) {
            initlog("volumes", "not_given", strerror(errno));
        }
    }
    closedir(directory);
}

bool volumes_have_deferred(void) { return deferred_count > 0; }

void volumes_initialize_deferred(const struct config *config) {
    for (size_t i = 0; i < deferred_count; i++) {
        initialize_if_new(config, deferred[i].path, deferred[i].covered, true);
    }
}

static int reopen(int fd, int flags) {
    char path[32];
    snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
    return open(path, flags | O_CLOEXEC);
}

// The mode is set last, so an interrupted copy is repeated.
static bool initialize_file(const struct config *config, int source, int covered, const struct stat *image) {
    int to = reopen(source, O_WRONLY);
    int from = covered < 0 ? -1 : reopen(covered, O_RDONLY);
    ssize_t sent = covered < 0 ? 0 : 1;
    while (sent > 0) {
        sent = sendfile(to, from, NULL, 1 << 30);
    }
    return sent == 0 && fsync(to) == 0 && give_to_workload(config, to, image);
}

// An empty directory gets the files of any image, but only its first owner other than root.
static bool initialize_directory(const struct config *config, const char *path, int source, int covered, const struct stat *image) {
    struct stat found;
    int root = reopen(source, O_RDONLY | O_DIRECTORY);
    DIR *directory = root < 0 ? NULL : fdopendir(root);
    if (directory == NULL || fstat(root, &found) < 0) {
        return false;
    }
    if (!is_empty(config, path, directory)) {
        return true;
    }
    unlinkat(root, "lost+found", AT_REMOVEDIR);
    bool untouched = found.st_uid == 0 && found.st_gid == 0 && (found.st_mode & 07777) == 0755;
    return (!untouched || give_to_workload(config, root, image)) && (covered < 0 || seed_volume_unbounded(covered, root));
}

bool volumes_initialize_bind(const struct config *config, const struct bind *bind, const char *image_root) {
    struct stat found;
    struct stat image;
    int source = mount_point_open("/", bind->source, bind->file);
    if (source < 0 || fstat(source, &found) < 0) {
        return false;
    }
    int covered = mount_point_open(image_root, bind->path, bind->file);
    if (covered < 0 || fstat(covered, &image) < 0 || image.st_mode == MOUNT_POINT_NEW_FILE) {  // the image has nothing there
        image = (struct stat){.st_mode = bind->file ? S_IFREG | 0644 : S_IFDIR | 0755};
    }
    if (bind->file) {
        return found.st_mode != MOUNT_POINT_NEW_FILE || initialize_file(config, source, covered, &image);
    }
    return bind->read_only || initialize_directory(config, bind->path, source, covered, &image);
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
        int target = mount_point_open("/", volume->path, false);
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
            initialize_if_new(config, volume->path, target, false);
            freeze_volume(volume->uuid, volume->path);
        }
        close(target);
    }
    if (!volumes_have_deferred()) {
        make_directories(config->workdir);  // a volume may have covered it; a failure shows when the workload starts
    }
    return NULL;
}

void volumes_initialize_mounted(const struct config *config) {
    for (size_t i = 0; i < config->volume_count; i++) {
        const struct config_volume *volume = &config->volumes[i];
        if (volume->read_only) {
            continue;
        }
        int covered = mount_point_open("/run/vt/image", volume->path, false);
        if (covered < 0) {  // the image has no such directory, so the volume starts from an empty one
            covered = mount_point_open("/run/vt", "/empty", false);
        }
        if (covered >= 0) {
            initialize_if_new(config, volume->path, covered, false);
            close(covered);
        }
    }
}

// What still uses a volume was killed, and may take a moment to be gone. If it does not, the volume is at least made read-only, which puts
// its journal in order.
void volumes_unmount_path(const char *path) {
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
        volumes_unmount_path(mounted[--mounted_count]);
    }
}
