#include "listeners.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { STATE_LISTEN = 0x0a, WORD_DIGITS = 8 };

// "0: 0100007F:1F90 00000000:0000 0A ...". The kernel prints an address as 32-bit words in the CPU's byte order.
bool listener_parse(const char *row, struct listener *listener) {
    char digits[4 * WORD_DIGITS + 1];
    unsigned port;
    unsigned state;
    if (sscanf(row, " %*u: %32[0-9A-F]:%4x %*s %2x", digits, &port, &state) != 3 || state != STATE_LISTEN) {
        return false;
    }
    size_t length = strlen(digits);
    if (length != WORD_DIGITS && length != 4 * WORD_DIGITS) {
        return false;
    }
    *listener = (struct listener){.address.s6_addr = {[10] = 0xff, 0xff}, .port = (uint16_t)port};
    uint8_t *out = listener->address.s6_addr + sizeof listener->address - length / 2;
    for (size_t at = 0; at < length; at += WORD_DIGITS) {
        char text[WORD_DIGITS + 1] = "";
        memcpy(text, digits + at, WORD_DIGITS);
        uint32_t word = (uint32_t)strtoul(text, NULL, 16);
        memcpy(out + at / 2, &word, sizeof word);
    }
    return true;
}

void listeners_visit(void (*visit)(const struct listener *listener, void *context), void *context) {
    static const char *const tables[] = {"/proc/net/tcp", "/proc/net/tcp6"};
    for (size_t i = 0; i < sizeof tables / sizeof *tables; i++) {
        FILE *table = fopen(tables[i], "re");
        if (table == NULL) {
            continue;
        }
        char row[256];
        struct listener listener;
        bool has_header = fgets(row, sizeof row, table) != NULL;
        // Listening sockets come first, so the connections of a busy server are never read.
        while (has_header && fgets(row, sizeof row, table) != NULL && listener_parse(row, &listener)) {
            visit(&listener, context);
        }
        fclose(table);
    }
}

bool listener_ipv4(const struct listener *listener, uint32_t *address) {
    memcpy(address, listener->address.s6_addr + 12, sizeof *address);
    *address = ntohl(*address);
    return IN6_IS_ADDR_V4MAPPED(&listener->address);
}

struct scopes {
    uint16_t port;
    bool reachable;
    bool ipv4_loopback;
    bool ipv6_loopback;
};

static void add_scope(const struct listener *listener, void *context) {
    struct scopes *scopes = context;
    uint32_t ipv4;
    if (listener->port != scopes->port) {
        return;
    }
    if (listener_ipv4(listener, &ipv4) && ipv4 >> 24 == INADDR_LOOPBACK >> 24) {
        scopes->ipv4_loopback = true;
    } else if (IN6_IS_ADDR_LOOPBACK(&listener->address)) {
        scopes->ipv6_loopback = true;
    } else {
        scopes->reachable = true;
    }
}

const char *listeners_scope(uint16_t port) {
    struct scopes scopes = {.port = port};
    listeners_visit(add_scope, &scopes);
    return scopes.reachable ? "reachable" : scopes.ipv4_loopback ? "ipv4_loopback" : scopes.ipv6_loopback ? "ipv6_loopback" : "none";
}
