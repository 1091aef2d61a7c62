#include "thrashing.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "files.h"
#include "initlog.h"
#include "loop.h"
#include "metrics.h"

// A task has waited for memory for 1 of the last 5 seconds. The kernel reports this at most once in that time.
static const char TRIGGER[] = "some 1000000 5000000";
enum { FREE_PERCENT = 10, CACHE_PERCENT = 2, CACHE_BYTES = 32 << 20 };

static struct watch pressure = {.fd = -1};

// With more free memory, the stall is over. With a larger page cache, the data only does not fit into it, which is slow but works.
// MemAvailable is of no use here: on Linux 6.1 it includes slab that is never reclaimed.
static bool is_exhausted(struct machine_memory memory) {
    return memory.free_bytes * 100 < memory.total_bytes * FREE_PERCENT && memory.cache_bytes * 100 < memory.total_bytes * CACHE_PERCENT &&
           memory.cache_bytes < CACHE_BYTES;
}

static void on_stall(struct watch *watch, uint32_t events) {
    if (events & EPOLLERR) {
        watch_close(watch);
        return;
    }
    if (is_exhausted(metrics_machine_memory())) {
        initlog("memory", "thrashing", "");
        file_write_existing("/proc/sysrq-trigger", "f");
    }
}

void thrashing_watch(void) {
    pressure = (struct watch){.fd = open("/proc/pressure/memory", O_RDWR | O_NONBLOCK | O_CLOEXEC), .ready = on_stall};
    // The kernel overwrites the last byte, so the terminator is included.
    if (pressure.fd < 0 || write(pressure.fd, TRIGGER, sizeof TRIGGER) < 0) {
        initlog("memory", "pressure_unavailable", strerror(errno));
        watch_close(&pressure);
        return;
    }
    watch_for(&pressure, EPOLLPRI);
}
