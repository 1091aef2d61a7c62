/**
 * Private networks for standalone VMs: layer-2 segments that span one node or the cluster, in addition to the overlay
 * address on
 * {@code eth0}.
 *
 * <pre>
 * created ──► VMs join and leave while they are stopped ──► empty ──► deleted
 * </pre>
 *
 * <p>A network assigns the addresses of its members. Two networks may use the same addresses, because no frame passes
 * between
 * them. Deleting a VM removes it from its networks. {@code dev.vt.overlay.segment} implements the segments on nodes
 * (ADR 96).
 *
 * <p>A bridged network is a LAN of the hosts instead. Its members have only their link-local addresses here, and the LAN
 * assigns the others ({@code dev.vt.overlay.lan}, ADR 229).
 */
@NullMarked
package dev.vt.control.compute.vmnetwork;

import org.jspecify.annotations.NullMarked;
