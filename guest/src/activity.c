#include "activity.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "channel.h"
#include "listeners.h"

enum { STATE_FIN_WAIT2 = 0x05, STATE_TIME_WAIT = 0x06, STATE_CLOSE = 0x07, STATE_LISTEN = 0x0a };

static const char KEEP_AWAKE_FILE[] = "/tmp/vt-keep-awake";

bool activity_parse_connection(const char *row, uint16_t *local_port) {
    char local[33];
    char remote[33];
    unsigned port;
    unsigned state;
    if (sscanf(row, " %*u: %32[0-9A-F]:%4x %32[0-9A-F]:%*4x %2x", local, &port, remote, &state) != 4) {
        return false;
    }
    *local_port = (uint16_t)port;
    bool finished = state == STATE_FIN_WAIT2 || state == STATE_TIME_WAIT || state == STATE_CLOSE;
    return !finished && state != STATE_LISTEN && strcmp(local, remote) != 0;
}

// Connections from other machines always arrive by IPv6. The table lists the listening sockets first.
static bool has_inbound_connection(void) {
    FILE *table = fopen("/proc/net/tcp6", "re");
    if (table == NULL) {
        return false;
    }
    uint8_t listening[(UINT16_MAX + 1) / 8] = {0};
    char row[256];
    bool found = false;
    while (!found && fgets(row, sizeof row, table) != NULL) {
        struct listener listener;
        uint16_t port;
        if (listener_parse(row, &listener)) {
            listening[listener.port / 8] |= (uint8_t)(1U << (listener.port % 8));
        } else if (activity_parse_connection(row, &port)) {
            found = (listening[port / 8] & (1U << (port % 8))) != 0;
        }
    }
    fclose(table);
    return found;
}

const char *activity_now(void) {
    if (access(KEEP_AWAKE_FILE, F_OK) == 0) {
        return "keep_awake_file";
    }
    if (channel_has_host_stream()) {
        return "session";
    }
    return has_inbound_connection() ? "connection" : "idle";
}
