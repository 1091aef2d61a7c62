/**
 * User-defined layer 2 networks for VMs, on one host. Each network has a bridge with the taps of its VMs and, if it
 * spans nodes, a VXLAN device that reaches the other nodes over the mesh.
 *
 * <pre>
 * VM eth1 ── tap ─guard─ bridge ── vxlan (own VNI) ══ mesh ══ vxlan ── bridge ─guard─ tap ── eth1 VM
 *                          └─ isolated from the host
 * </pre>
 *
 * <p>There is no learning from other nodes and no flooding to them. The plan gives the node of each MAC address, and
 * the VXLAN device answers ARP and neighbour solicitations by proxy.
 */
@NullMarked
package dev.vt.overlay.segment;

import org.jspecify.annotations.NullMarked;
