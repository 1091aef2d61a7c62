// What keeps this guest from sleeping. The host measures CPU time and traffic itself.
#ifndef VT_ACTIVITY_H
#define VT_ACTIVITY_H

#include <stdbool.h>
#include <stdint.h>

// Parses one row of /proc/net/tcp6. True if it is a connection with another machine on which this side may still send.
bool activity_parse_connection(const char *row, uint16_t *local_port);
// "connection", "session", "keep_awake_file" or "idle".
const char *activity_now(void);

#endif
