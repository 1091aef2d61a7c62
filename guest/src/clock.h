// The host's corrections of the guest's clock. Only a VM has a clock of its own; a container shares the host's.
#ifndef VT_CLOCK_H
#define VT_CLOCK_H

#include <stdbool.h>

#include "json.h"

// Handles "clock_read": the acknowledgement's detail is the time in milliseconds since the epoch.
void clock_on_read(const struct json *message);

// Handles "clock_adjust", which adds offset_ms to the clock. It is refused unless own_clock is set.
void clock_on_adjust(const struct json *message, bool own_clock);

#endif
