#ifndef VT_METRICS_H
#define VT_METRICS_H

#include "buf.h"

// Appends the "metrics" message: memory, CPU time, processes, log counters.
void metrics_message(struct buf *out);

struct machine_memory {
    unsigned long long total_bytes;
    unsigned long long available_bytes;
    unsigned long long free_bytes;
    unsigned long long cache_bytes;  // pages of files that the kernel can evict
};

// The memory of the VM; all figures are 0 if the kernel does not report them.
struct machine_memory metrics_machine_memory(void);

#endif
