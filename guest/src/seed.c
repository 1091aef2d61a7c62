#include "seed.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

struct walk {
    int target;  // the directory that corresponds to the one being read
    int depth;
    int64_t *bytes_left;
    int *entries_left;
};

typedef bool visitor(int directory, const char *name, const struct stat *entry, const struct walk *walk);

static int open_directory(int parent, const char *name) { return openat(parent, name, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC); }

static void close_keeping_errno(int fd) {
    int error = errno;
    if (fd >= 0) {
        close(fd);
    }
    errno = error;
}

// Stops at the first entry for which `visit` returns false.
static bool each_entry(int parent, const char *name, visitor *visit, const struct walk *walk) {
    int fd = open_directory(parent, name);
    DIR *directory = fd < 0 ? NULL : fdopendir(fd);
    if (directory == NULL) {
        close_keeping_errno(fd);
        return false;
    }
    bool done = true;
    for (struct dirent *entry; done && (entry = readdir(directory)) != NULL;) {
        struct stat found;
        if (strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0) {
            done = fstatat(fd, entry->d_name, &found, AT_SYMLINK_NOFOLLOW) == 0 && visit(fd, entry->d_name, &found, walk);
        }
    }
    int error = errno;
    closedir(directory);
    errno = error;
    return done;
}

static bool measure(int directory, const char *name, const struct stat *entry, const struct walk *walk) {
    struct walk below = *walk;
    *walk->bytes_left -= S_ISREG(entry->st_mode) ? entry->st_size : 0;
    if (*walk->bytes_left < 0 || --*walk->entries_left < 0 || ++below.depth > SEED_MAX_DEPTH) {
        errno = EFBIG;
        return false;
    }
    return !S_ISDIR(entry->st_mode) || each_entry(directory, name, measure, &below);
}

static bool remove_entry(int directory, const char *name, const struct stat *entry, const struct walk *walk) {
    if (!S_ISDIR(entry->st_mode)) {
        return unlinkat(directory, name, 0) == 0;
    }
    struct walk below = {.depth = walk->depth + 1};
    return below.depth <= SEED_MAX_DEPTH && each_entry(directory, name, remove_entry, &below) && unlinkat(directory, name, AT_REMOVEDIR) == 0;
}

static bool copy_file(int directory, const char *name, int target) {
    int from = openat(directory, name, O_RDONLY | O_NOFOLLOW | O_CLOEXEC);
    int to = from < 0 ? -1 : openat(target, name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    ssize_t sent = to < 0 ? -1 : 1;
    while (sent > 0) {
        sent = sendfile(to, from, NULL, SEED_MAX_MIB << 20);
    }
    close_keeping_errno(from);
    close_keeping_errno(to);
    return sent == 0;
}

static bool copy_link(int directory, const char *name, int target) {
    static char text[PATH_MAX + 1];
    ssize_t length = readlinkat(directory, name, text, sizeof text - 1);
    text[length < 0 ? 0 : length] = '\0';
    return length >= 0 && symlinkat(text, target, name) == 0;
}

static bool copy_entry(int directory, const char *name, const struct stat *entry, const struct walk *walk) {
    bool copied;
    if (S_ISDIR(entry->st_mode)) {
        struct walk below = {.target = mkdirat(walk->target, name, 0700) == 0 ? open_directory(walk->target, name) : -1};
        copied = below.target >= 0 && each_entry(directory, name, copy_entry, &below);
        close_keeping_errno(below.target);
    } else if (S_ISREG(entry->st_mode)) {
        copied = copy_file(directory, name, walk->target);
    } else if (S_ISLNK(entry->st_mode)) {
        copied = copy_link(directory, name, walk->target);
    } else {
        return true;
    }
    const struct timespec times[] = {entry->st_atim, entry->st_mtim};
    return copied && fchownat(walk->target, name, entry->st_uid, entry->st_gid, AT_SYMLINK_NOFOLLOW) == 0 &&
           (S_ISLNK(entry->st_mode) || fchmodat(walk->target, name, entry->st_mode & 07777, 0) == 0) &&
           utimensat(walk->target, name, times, AT_SYMLINK_NOFOLLOW) == 0;
}

static bool move_entry(int directory, const char *name, const struct stat *entry, const struct walk *walk) {
    struct stat existing;
    if (fstatat(walk->target, name, &existing, AT_SYMLINK_NOFOLLOW) < 0) {
        return renameat(directory, name, walk->target, name) == 0;
    }
    if (!S_ISDIR(entry->st_mode) || !S_ISDIR(existing.st_mode)) {
        return true;
    }
    // It leads to a nested mount.
    struct walk below = {.target = open_directory(walk->target, name)};
    bool merged = below.target >= 0 && fchown(below.target, entry->st_uid, entry->st_gid) == 0 && each_entry(directory, name, move_entry, &below);
    close_keeping_errno(below.target);
    return merged;
}

static void remove_staging(int volume) {
    int error = errno;
    struct walk top = {0};
    each_entry(volume, SEED_STAGING, remove_entry, &top);
    unlinkat(volume, SEED_STAGING, AT_REMOVEDIR);
    errno = error;
}

static bool seed(int image, int volume, int64_t bytes_left, int max_entries) {
    int entries_left = max_entries;
    struct walk walk = {.bytes_left = &bytes_left, .entries_left = &entries_left};
    remove_staging(volume);  // of a boot that was interrupted
    if (!each_entry(image, ".", measure, &walk)) {
        return false;
    }
    if (entries_left == max_entries) {
        return true;
    }
    struct walk into_staging = {.target = mkdirat(volume, SEED_STAGING, 0700) == 0 ? open_directory(volume, SEED_STAGING) : -1};
    struct walk into_volume = {.target = volume};
    bool done = into_staging.target >= 0 && each_entry(image, ".", copy_entry, &into_staging) && syncfs(volume) == 0 &&
                each_entry(volume, SEED_STAGING, move_entry, &into_volume);
    close_keeping_errno(into_staging.target);
    remove_staging(volume);
    return done;
}

bool seed_volume(int image, int volume) { return seed(image, volume, (int64_t)SEED_MAX_MIB << 20, SEED_MAX_ENTRIES); }

bool seed_volume_unbounded(int image, int volume) { return seed(image, volume, INT64_MAX, INT_MAX); }
