// The interfaces, by netlink (network.md §5, §7).
#ifndef VT_NET_H
#define VT_NET_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "config.h"

enum { MAC_TEXT = sizeof "02:00:00:00:00:01" };

// Whether it is six octets in hexadecimal with colons between.
bool net_is_mac(const char *text);
// Brings up lo, and makes devices that appear later take no address but the one they are given. Before any device is looked for.
void net_loopback(void);
// In a template: brings up eth0, if it is there, without any address.
void net_prepare(void);
// Whether no packet has passed the device that has this directory of counters in sysfs; true also if there is no such device.
bool net_was_silent(const char *statistics);
// This process has gone to another network namespace, whose eth0 is not the prepared one.
void net_unprepare(void);
// An address, in host byte order, of the /16 that stands for relayed clients. That network exists only inside the guest (ipv4_ports.h).
uint32_t net_relay_address(const struct config *config);
// The guest's IPv4 address in host byte order: the one that the host gave it, or else net_relay_address.
uint32_t net_ipv4_address(const struct config *config);
// Takes addresses away from eth0; fine if it has them not.
void net_forget(const struct in6_addr *address, const struct config_ipv4 *ipv4);
// Everything of G2 but resolv.conf. `mac` empty: the device has the right one; a restored one has its template's. NULL, or the step that failed: "link", "address", "route" or "check"; `why` says more.
const char *net_configure(const struct config *config, const char *mac, char *why, size_t why_size);

// The interfaces beside eth0, each found by its MAC. NULL, or the step that failed: "link" or "address"; `why` says more.
const char *net_join(const struct config *config, char *why, size_t why_size);

// Moves a device of this network namespace into that of a process, as its eth0.
bool net_give(const char *device, int pid, char *why, size_t why_size);

#endif
