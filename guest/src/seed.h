// Fills an empty volume with what the image has at its mount point, as Docker does for a named volume.
#ifndef VT_SEED_H
#define VT_SEED_H

#include <stdbool.h>

// The limits of a copy that blocks init.
enum { SEED_MAX_MIB = 64, SEED_MAX_ENTRIES = 4096, SEED_MAX_DEPTH = 32 };

// Holds the copy until it is complete. A volume that contains nothing else still counts as empty.
#define SEED_STAGING ".vt-seed"

// Copies directories, regular files and symbolic links with their owners, modes and times. Both arguments are open directories. False
// with errno, EFBIG beyond the limits above; the volume then stays empty.
bool seed_volume(int image, int volume);
// Without limits on size and entries, for a child process. Entries that the volume already has are retained.
bool seed_volume_unbounded(int image, int volume);

#endif
