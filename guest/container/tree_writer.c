// Creates a tree from an untrusted stream. It changes only entries that it has just created, and never follows a symbolic link.
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "host.h"
#include "tree.h"

static struct {
    char name[NAME_MAX + 1];  // of the unfinished entry; "." if that is the working directory
    mode_t type;
    int file;  // open while a regular file is unfinished
    int depth;
    char links_name[32];  // a temporary directory with one name for each entry that has hard links
    int links;
    bool complete;
} tree;

static char payload[TREE_MAX_PAYLOAD + 1];

static bool invalid(void) {
    errno = EBADMSG;
    return false;
}

static bool read_all(int in, void *into, size_t length) {
    for (size_t done = 0; done < length;) {
        ssize_t got = read(in, (char *)into + done, length - done);
        if (got <= 0) {
            return invalid();
        }
        done += (size_t)got;
    }
    return true;
}

static void select_directory(void) {
    strcpy(tree.name, ".");
    tree.type = S_IFDIR;
    tree.file = -1;
}

// "." and ".." need no check: they exist, so creating them fails.
static bool can_create(const char *name) {
    return tree.type == S_IFDIR && *name != '\0' && strlen(name) <= NAME_MAX && strchr(name, '/') == NULL;
}

static bool create(const struct tree_record *record) {
    mode_t type = (mode_t)record->number;
    size_t length = strlen(payload);
    if (!can_create(payload) || (type == S_IFLNK) != (length < record->length)) {
        return invalid();
    }
    if (type == S_IFDIR) {
        return (++tree.depth <= TREE_MAX_DEPTH || invalid()) && mkdir(payload, 0700) == 0 && chdir(payload) == 0;
    }
    memcpy(tree.name, payload, length + 1);
    tree.type = type;
    switch (type) {
        case S_IFREG:
            tree.file = open(tree.name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
            return tree.file >= 0;
        case S_IFLNK:
            return symlink(payload + length + 1, tree.name) == 0;
        case S_IFIFO:
        case S_IFSOCK:
        case S_IFCHR:
        case S_IFBLK:
            return mknod(tree.name, type | 0600, (dev_t)(record->number >> 32)) == 0;
        default:
            return invalid();
    }
}

static bool write_data(const struct tree_record *record) {
    if (tree.file < 0 || record->number > INT64_MAX - TREE_MAX_PAYLOAD) {
        return invalid();
    }
    for (size_t done = 0; done < record->length;) {
        ssize_t written = pwrite(tree.file, payload + done, record->length - done, (off_t)(record->number + done));
        if (written <= 0) {
            return false;
        }
        done += (size_t)written;
    }
    return true;
}

// Precedes the extended attributes and the mode, because both calls clear file capabilities and chown(2) clears the setuid bit.
static bool set_owner(const struct tree_record *record) {
    struct tree_owner owner;
    if (record->length != sizeof owner) {
        return invalid();
    }
    memcpy(&owner, payload, sizeof owner);
    return (tree.file < 0 || ftruncate(tree.file, (off_t)owner.size) == 0) && lchown(tree.name, owner.uid, owner.gid) == 0;
}

static bool set_xattr(const struct tree_record *record) {
    size_t value = strlen(payload) + 1;
    return (value <= record->length || invalid()) && lsetxattr(tree.name, payload, payload + value, record->length - value, 0) == 0;
}

static const char *link_name(uint64_t id) {
    static char name[24];
    snprintf(name, sizeof name, "%" PRIu64, id);
    return name;
}

static bool remove_links(void) {
    DIR *directory = fdopendir(tree.links);
    if (directory == NULL) {
        return false;
    }
    for (struct dirent *entry; (entry = readdir(directory)) != NULL;) {
        if (entry->d_name[0] != '.' && unlinkat(tree.links, entry->d_name, 0) < 0) {
            return false;
        }
    }
    return closedir(directory) == 0 && rmdir(tree.links_name) == 0;
}

static bool finish(const struct tree_record *record) {
    struct tree_finish last;
    if (record->length != sizeof last) {
        return invalid();
    }
    memcpy(&last, payload, sizeof last);
    const struct timespec times[] = {{last.accessed.seconds, last.accessed.nanoseconds}, {last.modified.seconds, last.modified.nanoseconds}};
    bool is_directory = tree.type == S_IFDIR;
    tree.complete = is_directory && tree.depth-- == 0;
    bool done = (!tree.complete || remove_links()) && (tree.file < 0 || close(tree.file) == 0) &&
                (tree.type == S_IFLNK || chmod(tree.name, last.permissions & 07777) == 0) &&
                utimensat(AT_FDCWD, tree.name, times, AT_SYMLINK_NOFOLLOW) == 0 &&
                (record->number == 0 || linkat(AT_FDCWD, tree.name, tree.links, link_name(record->number), 0) == 0) &&
                (!is_directory || tree.complete || chdir("..") == 0);
    select_directory();
    return done;
}

static bool apply(const struct tree_record *record) {
    switch (record->kind) {
        case TREE_CREATE:
            return create(record);
        case TREE_DATA:
            return write_data(record);
        case TREE_OWNER:
            return set_owner(record);
        case TREE_XATTR:
            return set_xattr(record);
        case TREE_FINISH:
            return finish(record);
        case TREE_LINK:
            return ((can_create(payload) && strlen(payload) == record->length) || invalid()) &&
                   linkat(tree.links, link_name(record->number), AT_FDCWD, payload, 0) == 0;
        default:
            return invalid();
    }
}

static bool create_links_directory(void) {
    uint64_t random;
    if (getrandom(&random, sizeof random, 0) != sizeof random) {
        return false;
    }
    snprintf(tree.links_name, sizeof tree.links_name, ".vt-links-%016" PRIx64, random);
    tree.links = mkdir(tree.links_name, 0700) == 0 ? open(tree.links_name, O_RDONLY | O_DIRECTORY | O_CLOEXEC) : -1;
    return tree.links >= 0;
}

int tree_write(int in) {
    memset(&tree, 0, sizeof tree);
    select_directory();
    bool good = create_links_directory();
    while (good && !tree.complete) {
        struct tree_record record;
        good = read_all(in, &record, sizeof record) && (record.length <= TREE_MAX_PAYLOAD || invalid()) && read_all(in, payload, record.length);
        if (good) {
            payload[record.length] = '\0';
            good = apply(&record);
        }
    }
    if (good) {
        return 0;
    }
    int error = errno;
    // File names are the tenant's data, and stay out of the agent's log.
    fprintf(stderr, "copy the files: %s\n", strerror(error));
    return error == ENOSPC ? EXIT_NO_SPACE : error == EBADMSG || error == EEXIST || error == ENOENT ? EXIT_DAMAGED : 1;
}
