#include "metrics.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "container.h"
#include "files.h"
#include "log.h"
#include "loop.h"

static unsigned long long number_after(const char *text, const char *name) {
    const char *at = strstr(text, name);
    return at ? strtoull(at + strlen(name), NULL, 10) : 0;
}

// Busy time of all CPUs: every column of the first line but idle and iowait.
static unsigned long long busy_ms(const char *stat) {
    unsigned long long ticks = 0;
    char *at = (char *)stat + strcspn(stat, " ");
    for (int column = 0; column < 8; column++) {
        unsigned long long value = strtoull(at, &at, 10);
        if (column != 3 && column != 4) {
            ticks += value;
        }
    }
    long per_second = sysconf(_SC_CLK_TCK);
    return per_second > 0 ? ticks * 1000 / (unsigned long long)per_second : 0;
}

// "0.00 0.01 0.05 2/113 4711": the number after the slash counts all tasks.
static unsigned long long processes(const char *loadavg) {
    const char *slash = strchr(loadavg, '/');
    return slash ? strtoull(slash + 1, NULL, 10) : 0;
}

struct machine_memory metrics_machine_memory(void) {
    char text[4096] = "";
    file_read("/proc/meminfo", text, sizeof text);
    return (struct machine_memory){
        .total_bytes = number_after(text, "MemTotal:") * 1024,
        .available_bytes = number_after(text, "MemAvailable:") * 1024,
        .free_bytes = number_after(text, "MemFree:") * 1024,
        .cache_bytes = (number_after(text, "Active(file):") + number_after(text, "Inactive(file):")) * 1024,
    };
}

// What the machine's own kernel says of it.
static void machine_usage(struct buf *out) {
    struct machine_memory memory = metrics_machine_memory();
    char stat[512] = "";
    char load[128] = "";
    file_read("/proc/stat", stat, sizeof stat);
    file_read("/proc/loadavg", load, sizeof load);
    buf_format(out, ",\"memory_total_bytes\":%llu,\"memory_available_bytes\":%llu,\"cpu_millis\":%llu,\"processes\":%llu",
               memory.total_bytes, memory.available_bytes, busy_ms(stat), processes(load));
}

void metrics_message(struct buf *out) {
    buf_format(out, "{\"type\":\"metrics\",\"uptime_ms\":%llu", (unsigned long long)uptime_ms());
    if (is_container()) {
        container_usage(out);
    } else {
        machine_usage(out);
    }
    buf_format(out, ",\"log_emitted\":%llu,\"log_dropped\":%llu}", (unsigned long long)log_emitted(), (unsigned long long)log_dropped());
}
