// An installed file has a hash of its relative path as the nanoseconds of its modification time. A write or a move removes that mark,
// and only marked files are replaced or deleted. The mark needs no state beside the file, which a mount of one file has no place for.
#include "project_files.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

enum { MAX_DEPTH = 64, MODE_BITS = 0777 };

struct place {
    int source;  // -1 if the project has no such directory
    int target;
    uint64_t hash;  // of the path below the top; 0 above it
    int depth;
    int *kept;
};

typedef bool visitor(const struct place *place, const char *name);

static uint64_t hash_below(uint64_t hash, const char *name) {
    do {
        hash = (hash ^ (unsigned char)*name) * 0x100000001b3;  // FNV-1a
    } while (*name++ != '\0');
    return hash;
}

static long mark_of(const struct place *place, const char *name) { return (long)(hash_below(place->hash, name) % 999999999) + 1; }

static bool set_mark(int directory, const char *name, time_t seconds, long mark) {
    struct timespec times[2] = {{.tv_nsec = UTIME_OMIT}, {.tv_sec = seconds, .tv_nsec = mark}};
    return utimensat(directory, name, times, AT_SYMLINK_NOFOLLOW) == 0;
}

static void release(int fd) {
    int error = errno;
    if (fd >= 0) {
        close(fd);
    }
    errno = error;
}

static int open_entry(int directory, const char *name, int flags) { return openat(directory, name, flags | O_NOFOLLOW | O_CLOEXEC, 0600); }

static bool examine(int directory, const char *name, struct stat *entry) { return fstatat(directory, name, entry, AT_SYMLINK_NOFOLLOW) == 0; }

static bool each_entry(int directory, const struct place *place, visitor *visit) {
    int fd = open_entry(directory, ".", O_DIRECTORY);
    DIR *entries = fd < 0 ? NULL : fdopendir(fd);
    if (entries == NULL) {
        release(fd);
        return false;
    }
    bool done = true;
    for (struct dirent *entry; done && (entry = readdir(entries)) != NULL;) {
        const char *name = entry->d_name;
        done = strcmp(name, ".") == 0 || strcmp(name, "..") == 0 || strcmp(name, PROJECT_FILES_MARKER) == 0 || visit(place, name);
    }
    int error = errno;
    closedir(entries);
    errno = error;
    return done;
}

static bool same_content(const struct place *place, const char *name, bool link) {
    static char wanted[1 << 16], found[1 << 16];
    ssize_t length;
    if (link) {
        length = readlinkat(place->source, name, wanted, sizeof wanted);
        return length > 0 && readlinkat(place->target, name, found, sizeof found) == length && memcmp(wanted, found, (size_t)length) == 0;
    }
    int from = openat(place->source, name, O_CLOEXEC), to = open_entry(place->target, name, O_RDONLY);
    do {
        length = read(from, wanted, sizeof wanted);
    } while (length > 0 && read(to, found, sizeof found) == length && memcmp(wanted, found, (size_t)length) == 0);
    release(from);
    release(to);
    return length == 0;
}

static bool write_content(const struct place *place, const char *name, const char *target_name, mode_t mode) {
    if (S_ISLNK(mode)) {
        char link[PATH_MAX] = {0};
        return readlinkat(place->source, name, link, sizeof link - 1) > 0 && symlinkat(link, place->target, target_name) == 0;
    }
    int from = openat(place->source, name, O_CLOEXEC);
    int to = from < 0 ? -1 : open_entry(place->target, target_name, O_WRONLY | O_CREAT | O_TRUNC);
    ssize_t sent = -1;
    while (to >= 0 && (sent = sendfile(to, from, NULL, 1 << 30)) > 0) {
    }
    bool done = sent == 0 && fchmod(to, (mode & MODE_BITS) | S_IWUSR) == 0;
    release(from);
    release(to);
    return done;
}

static bool inherit_owner(int directory, const char *name, const struct stat *existing) {
    struct stat parent;
    const struct stat *owner = existing != NULL ? existing : &parent;
    return fstat(directory, &parent) == 0 && fchownat(directory, name, owner->st_uid, owner->st_gid, AT_SYMLINK_NOFOLLOW) == 0;
}

static bool install_file(const struct place *place, const char *name, const struct stat *wanted) {
    long mark = mark_of(place, name);
    struct stat found;
    bool exists = examine(place->target, name, &found);
    if (!exists && errno != ENOENT) {
        return false;
    }
    if (exists) {
        bool marked = found.st_mtim.tv_nsec == mark;
        if (((found.st_mode ^ wanted->st_mode) & S_IFMT) == 0 && found.st_size == wanted->st_size &&
            (found.st_mode & S_IXUSR) >= (wanted->st_mode & S_IXUSR) && same_content(place, name, S_ISLNK(found.st_mode))) {
            return marked || set_mark(place->target, name, found.st_mtim.tv_sec, mark);
        }
        // A new mount of one file starts empty.
        if (!marked && !(S_ISREG(found.st_mode) && found.st_size == 0)) {
            ++*place->kept;
            return true;
        }
    }
    // Several instances can install into a shared volume concurrently.
    unsigned long long nonce;
    char temporary[32];
    if (getrandom(&nonce, sizeof nonce, 0) != sizeof nonce) {
        return false;
    }
    snprintf(temporary, sizeof temporary, ".vt-%llx", nonce);
    if (write_content(place, name, temporary, wanted->st_mode) && inherit_owner(place->target, temporary, exists ? &found : NULL) &&
        set_mark(place->target, temporary, time(NULL), mark) && renameat(place->target, temporary, place->target, name) == 0) {
        return true;
    }
    int error = errno;
    unlinkat(place->target, temporary, 0);
    errno = error;
    // A mount point cannot be replaced.
    return error == EBUSY && write_content(place, name, name, wanted->st_mode) && set_mark(place->target, name, time(NULL), mark);
}

static bool remove_if_obsolete(const struct place *place, const char *name) {
    struct stat found;
    if ((place->source >= 0 && (examine(place->source, name, &found) || errno != ENOENT)) || !examine(place->target, name, &found)) {
        return true;
    }
    if (!S_ISDIR(found.st_mode)) {
        return found.st_mtim.tv_nsec != mark_of(place, name) || unlinkat(place->target, name, 0) == 0 || errno == ENOENT;
    }
    struct place below = {-1, open_entry(place->target, name, O_DIRECTORY), hash_below(place->hash, name), place->depth + 1, place->kept};
    bool done = below.target < 0 || below.depth > MAX_DEPTH || each_entry(below.target, &below, remove_if_obsolete);
    release(below.target);
    return done;
}

// A file of the manifest with a secret is a link into memory. The workload may write to it, so the volume needs the content.
static bool is_secret(const struct place *place, const char *name) {
    static const char prefix[] = "/run/secrets/.";
    char link[sizeof prefix - 1];
    return readlinkat(place->source, name, link, sizeof link) == sizeof link && memcmp(link, prefix, sizeof link) == 0;
}

static bool install(const struct place *place, const char *name) {
    struct stat wanted;
    if (!examine(place->source, name, &wanted)) {
        return false;
    }
    if (!S_ISDIR(wanted.st_mode)) {
        return (!is_secret(place, name) || fstatat(place->source, name, &wanted, 0) == 0) && install_file(place, name, &wanted);
    }
    if (place->depth == MAX_DEPTH) {
        errno = ENAMETOOLONG;
        return false;
    }
    if (mkdirat(place->target, name, 0755) == 0 &&
        !(inherit_owner(place->target, name, NULL) && fchmodat(place->target, name, wanted.st_mode & MODE_BITS, 0) == 0)) {
        return false;
    }
    int target = open_entry(place->target, name, O_DIRECTORY);
    if (target < 0) {
        ++*place->kept;
        return errno == ENOTDIR || errno == ELOOP;
    }
    struct place below = {open_entry(place->source, name, O_DIRECTORY), target, 0, place->depth + 1, place->kept};
    if (examine(below.source, PROJECT_FILES_MARKER, &wanted)) {
        below.hash = 0xcbf29ce484222325;
    } else if (place->hash != 0) {
        below.hash = hash_below(place->hash, name);
    }
    bool done = each_entry(below.source, &below, install) && (below.hash == 0 || each_entry(target, &below, remove_if_obsolete));
    release(below.source);
    release(target);
    return done;
}

bool project_files_install(const char *staging, const char *root, int *kept) {
    *kept = 0;
    int source = open_entry(AT_FDCWD, staging, O_DIRECTORY);
    if (source < 0) {
        return errno == ENOENT;
    }
    struct place top = {source, open_entry(AT_FDCWD, root, O_DIRECTORY), 0, 0, kept};
    bool done = top.target >= 0 && each_entry(source, &top, install);
    release(source);
    release(top.target);
    return done;
}
