/**
 * What instances and VMs reserve on nodes: CPU, memory, disk space and overlay addresses (IPAM). One projection
 * maintains both views, because each node numbers the addresses of its own block. A released address has a cooldown
 * before it is free.
 */
@NullMarked
package dev.vt.control.compute.reservation;

import org.jspecify.annotations.NullMarked;
