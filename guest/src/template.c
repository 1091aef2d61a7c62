#include "template.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#include "files.h"
#include "heap.h"
#include "modules.h"
#include "mounts.h"
#include "net.h"
#include "process.h"

enum { KEPT_FREE = 8 << 20 };

// What the boot has left in free memory would be saved and restored with every start. Memory that a process gets is zeroed, and stays so.
static void forget_free_memory(void) {
    char text[4096];
    const char *line = file_read("/proc/meminfo", text, sizeof text) > 0 ? strstr(text, "MemFree:") : NULL;
    size_t free = line ? strtoull(line + strlen("MemFree:"), NULL, 10) << 10 : 0;
    if (free > KEPT_FREE) {
        void *all = mmap(NULL, free - KEPT_FREE, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_POPULATE, -1, 0);
        if (all != MAP_FAILED) {
            munmap(all, free - KEPT_FREE);
        }
    }
}

// Locking gives init every page that it has mapped, and they stay when it unlocks: a start then has no page fault of init's.
static void touch_own_memory(void) {
    mlockall(MCL_CURRENT);
    munlockall();
}

bool template_prepare(bool same_devices, bool scratch, char *why, size_t why_size) {
    if (!modules_load_unprobed(same_devices, why, why_size) || (scratch && !mounts_prepare_scratch(why, why_size))) {
        return false;
    }
    heap_keep();
    net_prepare();
    process_prepare("workload");
    mounts_empty_initramfs();
    touch_own_memory();
    forget_free_memory();
    if (!net_was_silent("/sys/class/net/eth0/statistics")) {
        snprintf(why, why_size, "eth0 was used: clones would share the kernel's keys for packets");
        return false;
    }
    return true;
}
