// Makes TCP servers that listen only on IPv4 reachable over IPv6, the only protocol between instances (ADR 172). While the workload
// listens on 0.0.0.0:PORT and has no IPv6 socket on that port, init listens on [::]:PORT and relays. Init releases the port before a
// bind(2) of the workload would collide with it.
//
// Servers on loopback are deliberately not exposed, and a remote client never appears to come from 127.0.0.1: many servers trust that
// address.
#ifndef VT_IPV4_PORTS_H
#define VT_IPV4_PORTS_H

#include "config.h"

// Before the first child is created.
void ipv4_ports_init(void);
// Once the network of `config` is up.
void ipv4_ports_start(const struct config *config);
// Opens and closes relay ports to match the workload's listeners.
void ipv4_ports_reconcile(void);

#endif
