// Runs the kernel's out-of-memory killer when the guest thrashes. Without swap, the kernel evicts the workload's code and reads it
// again for minutes before it kills anything. Its own protection, lru_gen/min_ttl_ms, is no alternative: Linux 6.12 then kills
// processes in a young guest that still has free memory.
#ifndef VT_THRASHING_H
#define VT_THRASHING_H

// Only as PID 1 of a VM. Does nothing on a kernel without pressure stall information.
void thrashing_watch(void);

#endif
