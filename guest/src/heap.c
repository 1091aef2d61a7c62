#include "heap.h"

#include <stdlib.h>

#include "buf.h"

enum { LARGEST = 8192, EACH = 8, SMALL = 256, EACH_SMALL = 64 };

// musl maps a few slots of one size at a time, and keeps them while one is taken.
void heap_keep(void) {
    for (size_t size = 8; size <= LARGEST; size += size < 128 ? 16 : size / 8) {
        void *slots[EACH_SMALL];
        size_t count = size <= SMALL ? EACH_SMALL : EACH;
        for (size_t i = 0; i < count; i++) {
            slots[i] = vt_alloc(size);
        }
        for (size_t i = 0; i < count; i += 2) {
            free(slots[i]);
        }
    }
}
