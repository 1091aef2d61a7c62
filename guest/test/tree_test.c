// The writer of a volume conversion, given streams that no correct reader sends.
#include <stdlib.h>
#include <sys/mman.h>

#include "../container/tree_writer.c"
#include "check.h"

static int stream;

static void put(enum tree_kind kind, uint64_t number, const void *bytes, size_t length) {
    struct tree_record record = {.kind = kind, .length = (uint32_t)length, .number = number};
    CHECK(write(stream, &record, sizeof record) == sizeof record && write(stream, bytes, length) == (ssize_t)length);
}

static void put_finish(uint64_t link) {
    struct tree_finish last = {.permissions = 0777};
    put(TREE_FINISH, link, &last, sizeof last);
}

// Writes the stream into a new directory beside the file "outside", which must stay as it is.
static int write_stream(void) {
    char root[] = "root-XXXXXX";
    struct stat outside;
    int home = open(".", O_RDONLY | O_DIRECTORY);
    CHECK(lseek(stream, 0, SEEK_SET) == 0 && mkdtemp(root) != NULL && chdir(root) == 0);
    int status = tree_write(stream);
    CHECK(fchdir(home) == 0 && close(home) == 0 && ftruncate(stream, 0) == 0 && lseek(stream, 0, SEEK_SET) == 0);
    CHECK(stat("outside", &outside) == 0 && outside.st_size == 0 && (outside.st_mode & 0777) == 0600 && outside.st_nlink == 1);
    CHECK(access("created", F_OK) < 0);
    return status;
}

static void a_name_cannot_leave_its_directory(void) {
    put(TREE_CREATE, S_IFREG, "../created", 10);
    put_finish(0);
    put_finish(0);
    CHECK(write_stream() == EXIT_DAMAGED);

    put(TREE_CREATE, S_IFDIR, "..", 2);
    put(TREE_CREATE, S_IFREG, "created", 7);
    CHECK(write_stream() == EXIT_DAMAGED);

    put_finish(0);  // the root is complete, so nothing after it is read
    put(TREE_CREATE, S_IFREG, "created", 7);
    CHECK(write_stream() == 0);
}

static void a_symbolic_link_is_never_followed(void) {
    put(TREE_CREATE, S_IFLNK, "a\0../outside", 12);
    put_finish(1);
    put(TREE_LINK, 1, "b", 1);
    put(TREE_CREATE, S_IFREG, "a", 1);
    put(TREE_DATA, 0, "x", 1);
    CHECK(write_stream() == EXIT_DAMAGED);

    put(TREE_CREATE, S_IFLNK, "up\0..", 5);
    put_finish(0);
    put(TREE_CREATE, S_IFDIR, "up", 2);
    put(TREE_CREATE, S_IFREG, "created", 7);
    CHECK(write_stream() == EXIT_DAMAGED);
}

static void a_truncated_or_oversized_stream_fails(void) {
    put(TREE_CREATE, S_IFDIR, "d", 1);
    put_finish(0);
    CHECK(write_stream() == EXIT_DAMAGED);

    static char large[TREE_MAX_PAYLOAD + 1];
    put(TREE_CREATE, S_IFREG, "f", 1);
    put(TREE_DATA, 0, large, sizeof large);
    CHECK(write_stream() == EXIT_DAMAGED);
}

int main(void) {
    char directory[] = "/tmp/vt-tree-test-XXXXXX";
    char command[64];
    stream = memfd_create("stream", 0);
    if (stream < 0 || mkdtemp(directory) == NULL || chdir(directory) != 0 || close(creat("outside", 0600)) != 0) {
        perror("no directory for the test");
        return 1;
    }
    a_name_cannot_leave_its_directory();
    a_symbolic_link_is_never_followed();
    a_truncated_or_oversized_stream_fails();
    snprintf(command, sizeof command, "rm -rf %s", directory);
    CHECK(system(command) == 0);
    return check_failures != 0;
}
