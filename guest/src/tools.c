#include "tools.h"

#include <dirent.h>
#include <endian.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { MAX_DEPTH = 256 };

// Big-endian.
struct header {
    uint32_t mode;  // as in stat(2)
    uint32_t name_length;
    uint64_t modified;
    uint64_t size;
};

struct entry {
    mode_t mode;
    time_t modified;
    uint64_t size;
    char name[NAME_MAX + 1];
};

static char buffer[64 << 10];

static void require(bool condition, const char *name, const char *problem) {
    if (!condition) {
        fprintf(stderr, "%s: %s\n", name, problem != NULL ? problem : strerror(errno));
        _exit(1);
    }
}

static void read_exactly(int fd, void *into, size_t length, const char *name) {
    for (size_t done = 0; done < length;) {
        ssize_t got = read(fd, (char *)into + done, length - done);
        require(got > 0, name, got == 0 ? "the data ends early" : NULL);
        done += (size_t)got;
    }
}

static void write_exactly(int fd, const void *from, size_t length, const char *name) {
    for (size_t done = 0; done < length;) {
        ssize_t written = write(fd, (const char *)from + done, length - done);
        require(written > 0, name, NULL);
        done += (size_t)written;
    }
}

static void copy(int from, int to, uint64_t size, const char *name) {
    while (size > 0) {
        size_t length = size < sizeof buffer ? size : sizeof buffer;
        read_exactly(from, buffer, length, name);
        write_exactly(to, buffer, length, name);
        size -= length;
    }
}

static void write_header(const struct stat *status, const char *name, uint64_t size) {
    struct header header = {htobe32(status->st_mode), htobe32((uint32_t)strlen(name)), htobe64((uint64_t)status->st_mtime), htobe64(size)};
    write_exactly(STDOUT_FILENO, &header, sizeof header, name);
    write_exactly(STDOUT_FILENO, name, strlen(name), name);
}

// Only the path that the user gave, at depth 0, is followed if it is a link. The receiver names that entry.
static void pack(int parent, const char *path, int depth) {
    const char *name = depth == 0 ? "." : path;
    struct stat status;
    require(depth <= MAX_DEPTH, path, "too many nested directories");
    require(fstatat(parent, path, &status, depth == 0 ? 0 : AT_SYMLINK_NOFOLLOW) == 0, path, NULL);
    if (S_ISLNK(status.st_mode)) {
        ssize_t length = readlinkat(parent, path, buffer, PATH_MAX);
        require(length > 0, path, NULL);
        write_header(&status, name, (uint64_t)length);
        write_exactly(STDOUT_FILENO, buffer, (size_t)length, path);
        return;
    }
    if (!S_ISREG(status.st_mode) && !S_ISDIR(status.st_mode)) {
        require(depth > 0, path, "not a file or directory");
        fprintf(stderr, "warning: skipped the special file %s\n", path);
        return;
    }
    int fd = openat(parent, path, O_RDONLY | (depth == 0 ? 0 : O_NOFOLLOW));
    if (fd < 0 && errno == EACCES && strcmp(name, "lost+found") == 0) {
        return;
    }
    require(fd >= 0, path, NULL);
    if (S_ISREG(status.st_mode)) {
        write_header(&status, name, (uint64_t)status.st_size);
        copy(fd, STDOUT_FILENO, (uint64_t)status.st_size, path);
        close(fd);
        return;
    }
    write_header(&status, name, 0);
    DIR *directory = fdopendir(fd);
    require(directory != NULL, path, NULL);
    for (struct dirent *child; errno = 0, (child = readdir(directory)) != NULL;) {
        if (strcmp(child->d_name, ".") != 0 && strcmp(child->d_name, "..") != 0) {
            pack(fd, child->d_name, depth + 1);
        }
    }
    require(errno == 0, path, NULL);
    closedir(directory);
    write_header(&(struct stat){0}, "", 0);
}

// Returns false at the end of a directory.
static bool read_entry(struct entry *entry) {
    struct header header;
    read_exactly(STDIN_FILENO, &header, sizeof header, "input");
    *entry = (struct entry){.mode = be32toh(header.mode), .modified = (time_t)be64toh(header.modified), .size = be64toh(header.size)};
    require(be32toh(header.name_length) <= NAME_MAX, "input", "a name is too long");
    read_exactly(STDIN_FILENO, entry->name, be32toh(header.name_length), "input");
    require(strchr(entry->name, '/') == NULL && strcmp(entry->name, "..") != 0, "input", "a name is not valid");
    return entry->mode != 0;
}

// Many images start as root and then switch to the user that owns their data.
static void inherit_owner(int parent, const char *name) {
    struct stat status;
    require(geteuid() != 0 || (fstat(parent, &status) == 0 && fchownat(parent, name, status.st_uid, status.st_gid, AT_SYMLINK_NOFOLLOW) == 0), name, NULL);
}

static void unpack_link(int parent, const char *name, uint64_t length) {
    require(length < PATH_MAX, name, "the target of the link is too long");
    read_exactly(STDIN_FILENO, buffer, length, name);
    buffer[length] = '\0';
    require((unlinkat(parent, name, 0) == 0 || errno == ENOENT) && symlinkat(buffer, parent, name) == 0, name, NULL);
    inherit_owner(parent, name);
}

// An existing file is written in place, because it may be a mount point. It keeps its owner and mode.
static void unpack(int parent, const char *name, const struct entry *entry, int depth) {
    require(depth <= MAX_DEPTH, name, "too many nested directories");
    if (S_ISLNK(entry->mode)) {
        unpack_link(parent, name, entry->size);
        return;
    }
    struct stat status;
    bool is_new = fstatat(parent, name, &status, AT_SYMLINK_NOFOLLOW) < 0;
    bool is_directory = S_ISDIR(entry->mode);
    require(!is_new || !is_directory || mkdirat(parent, name, 0700) == 0, name, NULL);
    int fd = openat(parent, name, (is_directory ? O_RDONLY | O_DIRECTORY : O_WRONLY | O_CREAT | O_TRUNC) | (depth == 0 ? 0 : O_NOFOLLOW), 0600);
    require(fd >= 0, name, NULL);
    if (is_new) {
        inherit_owner(parent, name);
        // Set now, because a repeated copy would keep the mode that an interrupted one has left.
        require(fchmod(fd, (entry->mode & 0777) | (is_directory ? 0700 : 0)) == 0, name, NULL);
    }
    if (is_directory) {
        for (struct entry child; read_entry(&child);) {
            unpack(fd, child.name, &child, depth + 1);
        }
    } else {
        copy(STDIN_FILENO, fd, entry->size, name);
        const struct timespec times[] = {{.tv_nsec = UTIME_OMIT}, {.tv_sec = entry->modified}};
        require(futimens(fd, times) == 0 || errno == EPERM, name, NULL);
    }
    require((depth > 0 || syncfs(fd) == 0) && close(fd) == 0, name, NULL);
}

static void unpack_to(char *path) {
    struct entry root;
    require(read_entry(&root), "input", "is empty");
    const char *name = root.name;
    int parent = open(path, O_PATH | O_DIRECTORY);
    if (parent < 0) {
        char *slash = strrchr(path, '/');
        require(slash == NULL || slash[1] != '\0', path, NULL);
        name = slash == NULL ? path : slash + 1;
        if (slash != NULL) {
            *slash = '\0';
        }
        parent = open(slash == NULL ? "." : slash == path ? "/" : path, O_PATH | O_DIRECTORY);
        require(parent >= 0, path, NULL);
    }
    unpack(parent, name, &root, 0);
}

// Any signal may be the image's stop signal, and as PID 1 it would receive none that it does not wait for.
static void idle(void) {
    sigset_t signals;
    int received;
    sigfillset(&signals);
    sigdelset(&signals, SIGCHLD);
    signal(SIGCHLD, SIG_IGN);
    sigprocmask(SIG_BLOCK, &signals, NULL);
    while (sigwait(&signals, &received) != 0) {
    }
}

void tools_run(int argc, char **argv) {
    if (argc == 2 && strcmp(argv[1], "--idle") == 0) {
        idle();
    } else if (argc == 3 && strcmp(argv[1], "--pack") == 0) {
        pack(AT_FDCWD, argv[2], 0);
    } else if (argc == 3 && strcmp(argv[1], "--unpack") == 0) {
        unpack_to(argv[2]);
    } else {
        return;
    }
    _exit(0);
}
