// Reads ext4 as described in the kernel's Documentation/filesystems/ext4. Every value is untrusted. Checksums are left to e2fsck, which
// the agent runs first.
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "host.h"
#include "tree.h"

enum { ROOT_INODE = 2, MAX_BLOCK = 4096, MAX_INODE = 1024, BASE_INODE = 128, MAX_EXTENT_DEPTH = 5, UNWRITTEN = 32768 };
enum { INODE_BLOCKS = 0x28, INODE_BLOCKS_BYTES = 60, DIRECT_BLOCKS = 12, USES_EXTENTS = 0x80000 };
enum { FILETYPE = 0x2, META_BG = 0x10, EXTENTS = 0x40, IS_64BIT = 0x80, MMP = 0x100, FLEX_BG = 0x200, CSUM_SEED = 0x2000, LARGEDIR = 0x4000 };
enum { COMPAT_SPARSE_SUPER2 = 0x200, RO_SPARSE_SUPER = 0x1, RO_BIGALLOC = 0x200 };
enum { XATTR_USER = 1, XATTR_ACL_ACCESS = 2, XATTR_ACL_DEFAULT = 3, XATTR_SECURITY = 6, ACL_USER = 2, ACL_GROUP = 8 };
static const uint32_t XATTR_MAGIC = 0xea020000;

static struct {
    int device;
    int out;
    bool for_archive;
    uint32_t block_size;
    uint64_t blocks;
    uint32_t inodes;
    uint32_t first_block;
    uint32_t blocks_per_group;
    uint32_t inodes_per_group;
    uint32_t inode_size;
    uint32_t descriptor_size;
    uint32_t first_meta_group;  // UINT32_MAX without META_BG
    bool sparse_super;
    uint8_t *seen;  // one bit per inode
} fs;

struct inode {
    uint32_t number;
    int depth;
    uint64_t size;
    uint64_t next_block;  // runs must ascend, which bounds the work that a cyclic block map can cause
    uint8_t raw[MAX_INODE];
};

// Receives `count` consecutive blocks of an inode, all below its size.
typedef void run_visitor(const struct inode *inode, uint64_t logical, uint64_t physical, uint64_t count);

static uint8_t payload[TREE_MAX_PAYLOAD];

static uint32_t le16(const uint8_t *at) { return (uint32_t)at[0] | (uint32_t)at[1] << 8; }

static uint32_t le32(const uint8_t *at) { return le16(at) | le16(at + 2) << 16; }

static uint64_t min(uint64_t a, uint64_t b) { return a < b ? a : b; }

static void require(bool condition) {
    if (!condition) {
        _exit(EXIT_DAMAGED);
    }
}

static void require_supported(bool condition) {
    if (!condition) {
        _exit(EXIT_UNSUPPORTED);
    }
}

static void *allocate(size_t bytes) {
    void *memory = calloc(1, bytes);
    require_supported(memory != NULL);
    return memory;
}

static void read_at(uint64_t block, uint64_t offset, void *into, size_t length) {
    require(block < fs.blocks && pread(fs.device, into, length, (off_t)(block * fs.block_size + offset)) == (ssize_t)length);
}

static uint8_t *read_block(uint64_t block) {
    uint8_t *bytes = allocate(fs.block_size);
    read_at(block, 0, bytes, fs.block_size);
    return bytes;
}

static void write_all(const void *bytes, size_t length) {
    for (size_t done = 0; done < length;) {
        ssize_t written = write(fs.out, (const uint8_t *)bytes + done, length - done);
        if (written <= 0) {
            _exit(0);  // the writer has failed, and reports why
        }
        done += (size_t)written;
    }
}

static void emit(enum tree_kind kind, uint64_t number, const void *bytes, size_t length) {
    struct tree_record record = {.kind = kind, .length = (uint32_t)length, .number = number};
    write_all(&record, sizeof record);
    write_all(bytes, length);
}

// ---- superblock and inodes

static void read_superblock(void) {
    uint8_t super[1024];
    require(pread(fs.device, super, sizeof super, 1024) == sizeof super && le16(super + 0x38) == 0xef53);
    uint32_t incompatible = le32(super + 0x60);
    require_supported((incompatible & ~(uint32_t)(FILETYPE | META_BG | EXTENTS | IS_64BIT | MMP | FLEX_BG | CSUM_SEED | LARGEDIR)) == 0 &&
                      (le32(super + 0x5c) & COMPAT_SPARSE_SUPER2) == 0 && (le32(super + 0x64) & RO_BIGALLOC) == 0 && le32(super + 0x18) <= 2);
    fs.block_size = 1024u << le32(super + 0x18);
    fs.inodes = le32(super);
    fs.blocks = le32(super + 0x4) | ((incompatible & IS_64BIT) != 0 ? (uint64_t)le32(super + 0x150) << 32 : 0);
    fs.first_block = le32(super + 0x14);
    fs.blocks_per_group = le32(super + 0x20);
    fs.inodes_per_group = le32(super + 0x28);
    fs.inode_size = le16(super + 0x58);
    fs.descriptor_size = (incompatible & IS_64BIT) != 0 ? le16(super + 0xfe) : 32;
    fs.first_meta_group = (incompatible & META_BG) != 0 ? le32(super + 0x104) : UINT32_MAX;
    fs.sparse_super = (le32(super + 0x64) & RO_SPARSE_SUPER) != 0;
    require(fs.blocks < 1ull << 48 && fs.inodes_per_group > 0 && fs.inode_size >= BASE_INODE && fs.descriptor_size >= 32 &&
            fs.descriptor_size <= fs.block_size);
    require_supported(fs.inode_size <= MAX_INODE);
    fs.seen = allocate(fs.inodes / 8 + 1);
}

static bool is_power_of(uint64_t number, uint64_t base) {
    while (number > 1 && number % base == 0) {
        number /= base;
    }
    return number == 1;
}

static bool has_superblock(uint64_t group) {
    return group == 0 || !fs.sparse_super || is_power_of(group, 3) || is_power_of(group, 5) || is_power_of(group, 7);
}

// Growing a file system beyond its reserved descriptor blocks turns on META_BG, which stores further descriptors in their own groups.
static uint64_t inode_table(uint32_t group) {
    uint8_t descriptor[64] = {0};
    uint32_t per_block = fs.block_size / fs.descriptor_size;
    uint64_t index = group / per_block;
    uint64_t home = index * per_block;
    uint64_t block = fs.first_block + (index < fs.first_meta_group ? 1 + index : home * fs.blocks_per_group + has_superblock(home));
    read_at(block, group % per_block * fs.descriptor_size, descriptor, min(fs.descriptor_size, sizeof descriptor));
    return le32(descriptor + 0x8) | (uint64_t)le32(descriptor + 0x28) << 32;
}

static struct inode *read_inode(uint32_t number, int depth) {
    require(number >= 1 && number <= fs.inodes);
    require_supported(depth <= TREE_MAX_DEPTH);
    struct inode *inode = allocate(sizeof *inode);
    uint64_t offset = (uint64_t)((number - 1) % fs.inodes_per_group) * fs.inode_size;
    read_at(inode_table((number - 1) / fs.inodes_per_group), offset, inode->raw, fs.inode_size);
    inode->number = number;
    inode->depth = depth;
    inode->size = le32(inode->raw + 0x4) | (uint64_t)le32(inode->raw + 0x6c) << 32;
    require(inode->size < 1ull << 48);
    return inode;
}

static uint32_t type_of(const struct inode *inode) { return le16(inode->raw) & S_IFMT; }

// The end of the inode's fields, where its extended attributes start.
static uint32_t fields_end(const struct inode *inode) { return BASE_INODE + le16(inode->raw + BASE_INODE); }

static struct tree_time time_of(const struct inode *inode, uint32_t seconds_at, uint32_t extra_at) {
    uint32_t extra = extra_at + 4 <= fields_end(inode) ? le32(inode->raw + extra_at) : 0;
    return (struct tree_time){.seconds = (int32_t)le32(inode->raw + seconds_at) + ((int64_t)(extra & 3) << 32),
                              .nanoseconds = (int64_t)min(extra >> 2, 999999999)};
}

// ---- blocks of an inode

static void visit_run(struct inode *inode, uint64_t logical, uint64_t physical, uint64_t count, run_visitor *visit) {
    uint64_t end = (inode->size + fs.block_size - 1) / fs.block_size;
    require(count > 0 && logical >= inode->next_block);
    inode->next_block = logical + count;
    if (visit != NULL && logical < end) {
        visit(inode, logical, physical, min(count, end - logical));
    }
}

static void walk_extents(struct inode *inode, const uint8_t *node, size_t bytes, uint32_t depth, run_visitor *visit) {
    uint32_t entries = le16(node + 2);
    require(le16(node) == 0xf30a && le16(node + 6) == depth && depth <= MAX_EXTENT_DEPTH && 12 * (entries + 1) <= bytes);
    require(entries > 0 || bytes == INODE_BLOCKS_BYTES);
    for (const uint8_t *entry = node + 12; entries-- > 0; entry += 12) {
        if (depth > 0) {
            uint8_t *child = read_block(le32(entry + 4) | (uint64_t)le16(entry + 8) << 32);
            walk_extents(inode, child, fs.block_size, depth - 1, visit);
            free(child);
            continue;
        }
        uint32_t count = le16(entry + 4);
        bool written = count <= UNWRITTEN;  // preallocated blocks read as zeros, whatever they hold
        visit_run(inode, le32(entry), le32(entry + 8) | (uint64_t)le16(entry + 6) << 32, written ? count : count - UNWRITTEN,
                  written ? visit : NULL);
    }
}

// `span` is the number of data blocks below `block`, which is a data block itself if that is 1.
static void walk_block_map(struct inode *inode, uint32_t block, uint64_t logical, uint64_t span, run_visitor *visit) {
    if (block == 0 || logical * fs.block_size >= inode->size) {
        return;
    }
    if (span == 1) {
        visit_run(inode, logical, block, 1, visit);
        return;
    }
    uint32_t per_block = fs.block_size / 4;
    uint8_t *table = read_block(block);
    for (uint32_t i = 0; i < per_block; i++) {
        walk_block_map(inode, le32(table + 4 * i), logical + i * (span / per_block), span / per_block, visit);
    }
    free(table);
}

static void walk_blocks(struct inode *inode, run_visitor *visit) {
    const uint8_t *map = inode->raw + INODE_BLOCKS;
    if ((le32(inode->raw + 0x20) & USES_EXTENTS) != 0) {
        walk_extents(inode, map, INODE_BLOCKS_BYTES, le16(map + 6), visit);
        return;
    }
    uint64_t logical = 0;
    uint64_t span = 1;
    for (uint32_t i = 0; i < INODE_BLOCKS_BYTES / 4; i++) {
        span *= i < DIRECT_BLOCKS ? 1 : fs.block_size / 4;
        walk_block_map(inode, le32(map + 4 * i), logical, span, visit);
        logical += span;
    }
}

// ---- extended attributes

// ext4 omits the id of ACL entries that have none; setxattr(2) expects version 2, in which every entry has one.
static size_t expand_acl(const uint8_t *value, size_t length, uint8_t *into) {
    require(length >= 4 && le32(value) == 1);
    memcpy(into, "\2\0\0\0", 4);
    size_t written = 4;
    for (size_t at = 4; at < length; written += 8) {
        require(at + 4 <= length);
        size_t bytes = le16(value + at) == ACL_USER || le16(value + at) == ACL_GROUP ? 8 : 4;
        require(at + bytes <= length);
        memset(into + written, 0xff, 8);
        memcpy(into + written, value + at, bytes);
        at += bytes;
    }
    return written;
}

// Skips the namespaces that a container can neither read nor write, such as trusted.*.
static void emit_xattr(uint32_t index, const uint8_t *name, size_t name_length, const uint8_t *value, size_t length) {
    bool is_acl = index == XATTR_ACL_ACCESS || index == XATTR_ACL_DEFAULT;
    bool is_capability = index == XATTR_SECURITY && name_length == 10 && memcmp(name, "capability", 10) == 0;
    if (index != XATTR_USER && !is_acl && !is_capability) {
        return;
    }
    const char *prefix = index == XATTR_ACL_ACCESS    ? "system.posix_acl_access"
                         : index == XATTR_ACL_DEFAULT ? "system.posix_acl_default"
                         : is_capability              ? "security."
                                                      : "user.";
    size_t at = strlen(prefix);
    memcpy(payload, prefix, at);
    memcpy(payload + at, name, name_length);
    at += name_length;
    payload[at++] = '\0';
    if (is_acl) {
        length = expand_acl(value, length, payload + at);
    } else {
        memcpy(payload + at, value, length);
    }
    emit(TREE_XATTR, 0, payload, at + length);
}

// Entries start at `at`. The offsets of their values count from the start of the area.
static void emit_xattrs(const uint8_t *area, size_t bytes, size_t at) {
    while (at + 4 <= bytes && le32(area + at) != 0) {
        const uint8_t *entry = area + at;
        require(at + 16 + entry[0] <= bytes);
        uint64_t length = le32(entry + 8);
        uint64_t offset = length == 0 ? 0 : le16(entry + 2);
        require(offset + length <= bytes);
        emit_xattr(entry[1], entry + 16, entry[0], area + offset, length);
        at += (16u + entry[0] + 3) & ~3u;
    }
}

static void emit_attributes(const struct inode *inode) {
    const uint8_t *raw = inode->raw;
    struct tree_owner owner = {
        .uid = le16(raw + 0x2) | le16(raw + 0x78) << 16, .gid = le16(raw + 0x18) | le16(raw + 0x7a) << 16, .size = inode->size};
    emit(TREE_OWNER, 0, &owner, sizeof owner);
    uint32_t start = fields_end(inode) + 4;
    if (start <= fs.inode_size && le32(raw + start - 4) == XATTR_MAGIC) {
        emit_xattrs(raw + start, fs.inode_size - start, 0);
    }
    uint64_t block = le32(raw + 0x68) | (uint64_t)le16(raw + 0x76) << 32;
    if (block != 0) {
        uint8_t *area = read_block(block);
        require(le32(area) == XATTR_MAGIC);
        emit_xattrs(area, fs.block_size, 32);
        free(area);
    }
    struct tree_finish finish = {
        .permissions = le16(raw) & 07777, .accessed = time_of(inode, 0x8, 0x8c), .modified = time_of(inode, 0x10, 0x88)};
    bool has_links = type_of(inode) != S_IFDIR && le16(raw + 0x1a) > 1;
    emit(TREE_FINISH, has_links ? inode->number : 0, &finish, sizeof finish);
}

// ---- entries

static void emit_data(const struct inode *inode, uint64_t logical, uint64_t physical, uint64_t count) {
    uint64_t start = logical * fs.block_size;
    uint64_t bytes = min(count * fs.block_size, inode->size - start);
    for (uint64_t done = 0; done < bytes; done += sizeof payload) {
        size_t length = min(bytes - done, sizeof payload);
        read_at(physical, done, payload, length);
        emit(TREE_DATA, start + done, payload, length);
    }
}

static uint8_t link_target[MAX_BLOCK];

static void read_link_target(const struct inode *inode, uint64_t logical, uint64_t physical, uint64_t count) {
    require(logical == 0 && count == 1);
    read_at(physical, 0, link_target, inode->size);
}

static void emit_create(struct inode *inode, const uint8_t *name, size_t length) {
    const uint8_t *map = inode->raw + INODE_BLOCKS;
    uint32_t type = type_of(inode);
    uint64_t device = type != S_IFCHR && type != S_IFBLK ? 0 : le32(map) != 0 ? le32(map) : le32(map + 4);
    memcpy(payload, name, length);
    if (type == S_IFLNK) {
        require(inode->size > 0 && inode->size < fs.block_size);
        if (inode->size >= INODE_BLOCKS_BYTES) {
            walk_blocks(inode, read_link_target);
            require(inode->next_block > 0);
        }
        payload[length++] = '\0';
        memcpy(payload + length, inode->size < INODE_BLOCKS_BYTES ? map : link_target, inode->size);
        length += inode->size;
    }
    emit(TREE_CREATE, type | device << 32, payload, length);
}

static bool was_seen(uint32_t number) {
    bool seen = (fs.seen[number / 8] >> number % 8 & 1) != 0;
    fs.seen[number / 8] |= (uint8_t)(1 << number % 8);
    return seen;
}

static run_visitor emit_children;

static void emit_inode(struct inode *inode) {
    uint32_t type = type_of(inode);
    if (fs.for_archive) {
        emit_attributes(inode);
    }
    if (type == S_IFDIR || type == S_IFREG) {
        walk_blocks(inode, type == S_IFDIR ? emit_children : emit_data);
    }
    if (fs.for_archive) {
        emit(TREE_END, 0, NULL, 0);
    } else {
        emit_attributes(inode);
    }
}

static void emit_entry(uint32_t number, int depth, const uint8_t *name, size_t length) {
    struct inode *inode = read_inode(number, depth);
    uint32_t type = type_of(inode);
    if (was_seen(number)) {
        require(type != S_IFDIR);
        emit(TREE_LINK, number, name, length);
    } else {
        emit_create(inode, name, length);
        emit_inode(inode);
    }
    free(inode);
}

// The index blocks of a hashed directory look like unused entries, so a linear scan finds every name once.
static void emit_children(const struct inode *inode, uint64_t logical, uint64_t physical, uint64_t count) {
    (void)logical;
    for (uint64_t i = 0; i < count; i++) {
        uint8_t *block = read_block(physical + i);
        for (uint32_t at = 0; at < fs.block_size; at += le16(block + at + 4)) {
            const uint8_t *entry = block + at;
            require(at + 8 <= fs.block_size && le16(entry + 4) >= 8u + entry[6] && at + le16(entry + 4) <= fs.block_size);
            bool is_dots = entry[6] >= 1 && entry[6] <= 2 && memcmp(entry + 8, "..", entry[6]) == 0;
            if (le32(entry) != 0 && !is_dots) {
                emit_entry(le32(entry), inode->depth + 1, entry + 8, entry[6]);
            }
        }
        free(block);
    }
}

void tree_read_ext4(int device, int out, bool for_archive) {
    fs.for_archive = for_archive;
    fs.device = device;
    fs.out = out;
    read_superblock();
    struct inode *root = read_inode(ROOT_INODE, 0);
    require(type_of(root) == S_IFDIR && !was_seen(ROOT_INODE));
    emit_inode(root);
    free(root);
    free(fs.seen);
}
