// Which file system a disk holds, and how large that is.
#ifndef VT_DISK_H
#define VT_DISK_H

#include <stdbool.h>
#include <stdint.h>

enum { SUPERBLOCK_BYTES = 2048 };

// The disk's first bytes; false with errno.
bool disk_read_superblock(const char *device, unsigned char bytes[SUPERBLOCK_BYTES]);
// "squashfs", "erofs", "ext4" or NULL.
const char *disk_type(const unsigned char *block);
bool disk_is_ext4_with(const unsigned char *block, const unsigned char uuid[16]);
// Returns the size of a block device, or 0 if it cannot be read.
uint64_t disk_size(const char *device);
// Resizes the ext4 that is mounted at the path; its current size changes nothing. Returns 0 or an errno.
int disk_resize(const char *path, uint64_t bytes);
// A device that was grown has room behind its file system, which takes it while it is mounted. One that cannot is as it was.
// Of the first two disks a restored guest sees another size than they have, so that it is told: 0 asks the device.
void disk_grow(const char *device, const char *path, uint64_t bytes);

#endif
