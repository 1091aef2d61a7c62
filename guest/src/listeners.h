// The TCP sockets that listen in this network namespace, read from /proc/net/tcp and /proc/net/tcp6.
#ifndef VT_LISTENERS_H
#define VT_LISTENERS_H

#include <netinet/in.h>
#include <stdbool.h>
#include <stdint.h>

struct listener {
    struct in6_addr address;  // an IPv4 address is mapped: ::ffff:a.b.c.d
    uint16_t port;
};

// Parses one row of either table. False if it is not a listening socket.
bool listener_parse(const char *row, struct listener *listener);
void listeners_visit(void (*visit)(const struct listener *listener, void *context), void *context);

// The IPv4 address of a listener in host byte order; false if it is an IPv6 listener.
bool listener_ipv4(const struct listener *listener, uint32_t *address);

// How a port is bound: "reachable", "ipv4_loopback", "ipv6_loopback" or "none". Any listener outside loopback makes it reachable.
const char *listeners_scope(uint16_t port);

#endif
