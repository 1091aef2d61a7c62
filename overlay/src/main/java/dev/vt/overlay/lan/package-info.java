/**
 * Connects VMs to a LAN of their host, without changing any interface that the host has configured (ADR 229).
 *
 * <pre>
 * host bridge:        VM ── tap ─guard─ br0 ── LAN
 * other interface:    VM ── tap ─guard─ macvlan ── eth0 ── LAN
 * the same, in a VLAN: VM ── tap ─guard─ macvlan ── VLAN device ── eth0 ── LAN
 * </pre>
 *
 * <p>{@link dev.vt.overlay.lan.HostLinks} decides which form applies. Servers use the same decision to choose a node.
 */
@NullMarked
package dev.vt.overlay.lan;

import org.jspecify.annotations.NullMarked;
