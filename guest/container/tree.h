// The stream in which the untrusted reader describes a directory tree to the writer. It cannot express a path: each entry is created
// in the current directory, under a name without a slash.
//
//   stream = contents of the root, attributes
//   entry  = CREATE, (DATA… of a file | entry… of a directory), attributes  |  LINK
//   attributes = OWNER, XATTR…, FINISH
//
// For an archive, which needs them first, the attributes precede the contents, and END follows those. dev.vt.agent.volume.TreeArchive reads that form.
#ifndef VT_TREE_H
#define VT_TREE_H

#include <stdbool.h>
#include <stdint.h>

enum { TREE_MAX_PAYLOAD = 256 << 10, TREE_MAX_DEPTH = 2048 };

enum tree_kind {
    TREE_CREATE = 1,  // number: file type, and the device number << 32. Payload: the name; for a symbolic link also NUL and the target
    TREE_DATA,        // number: offset. Payload: bytes of the file; what no record covers is a hole
    TREE_OWNER,       // payload: struct tree_owner
    TREE_XATTR,       // payload: the name, NUL, the value
    TREE_FINISH,      // number: an id for later hard links, or 0. Payload: struct tree_finish
    TREE_LINK,        // number: the id of a finished entry. Payload: the name
    TREE_END,         // only for an archive
};

struct tree_record {
    uint32_t kind;
    uint32_t length;  // of the payload that follows
    uint64_t number;
};

struct tree_owner {
    uint32_t uid;
    uint32_t gid;
    uint64_t size;
};

struct tree_time {
    int64_t seconds;
    int64_t nanoseconds;
};

struct tree_finish {
    uint64_t permissions;
    struct tree_time accessed;
    struct tree_time modified;
};

// Writes the tree of the ext4 file system in `device` to `out`. The journal must have been replayed. Exits with EXIT_DAMAGED or
// EXIT_UNSUPPORTED on failure. It only reads, writes and allocates memory.
void tree_read_ext4(int device, int out, bool for_archive);

// Creates the tree from `in` in the working directory, which must be an empty root. Returns 0 or an exit status.
int tree_write(int in);

#endif
