// Makes UDP servers that listen only on IPv4 reachable over IPv6, as ipv4_ports.h does for TCP. UDP has no listen(2) that tells a server
// from a client, so only declared ports are relayed. Init holds each on the instance's IPv6 address while the workload does not.
#ifndef VT_UDP_PORTS_H
#define VT_UDP_PORTS_H

#include "bind_watch.h"
#include "config.h"

// A further client replaces the least recently used one.
enum { UDP_MAX_FLOWS = 2048 };

// Needs the bind watch. `alias` returns the IPv4 address, in host byte order, that the workload sees for a client.
void udp_ports_start(const struct config *config, uint32_t (*alias)(const struct in6_addr *client));
// Frees the port that the workload is about to bind.
void udp_ports_release(const struct bound_socket *socket);

#endif
