#include "clock.h"

#include <stdio.h>
#include <sys/timex.h>
#include <time.h>

#include "ack.h"

// Offsets between these limits are slewed. Workloads tolerate a step forwards much better than one backwards.
enum { STEP_FORWARD_MS = 50, STEP_BACK_MS = -1000 };

// About 300 years.
static const int64_t MAX_OFFSET_MS = INT64_C(10000000000000);

void clock_on_read(const struct json *message) {
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    char unix_ms[24];
    snprintf(unix_ms, sizeof unix_ms, "%lld", (long long)now.tv_sec * 1000 + now.tv_nsec / 1000000);
    acknowledge(message, true, unix_ms, "");
}

// Replaces any slew that is in progress.
static bool slew(int64_t offset_ms) {
    struct timex change = {.modes = ADJ_OFFSET_SINGLESHOT, .offset = offset_ms * 1000};
    return adjtimex(&change) >= 0;
}

// The kernel adds the offset atomically, so no time is lost if init is preempted.
static bool step(int64_t offset_ms) {
    int64_t fraction_ms = (offset_ms % 1000 + 1000) % 1000;
    struct timex change = {.modes = ADJ_SETOFFSET, .time = {.tv_sec = (offset_ms - fraction_ms) / 1000, .tv_usec = fraction_ms * 1000}};
    return slew(0) && adjtimex(&change) >= 0;
}

void clock_on_adjust(const struct json *message, bool own_clock) {
    int64_t offset_ms;
    if (!json_integer(json_member(message, "offset_ms"), -MAX_OFFSET_MS, MAX_OFFSET_MS, &offset_ms)) {
        acknowledge(message, false, "message_invalid", "");
    } else if (!own_clock) {
        acknowledge(message, false, "shared_clock", "");
    } else {
        bool adjusted = offset_ms > STEP_FORWARD_MS || offset_ms < STEP_BACK_MS ? step(offset_ms) : slew(offset_ms);
        acknowledge(message, adjusted, adjusted ? "" : "not_adjusted", "");
    }
}
