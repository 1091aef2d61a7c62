/**
 * The overlay network between nodes. Each package separates pure logic from a thin layer that changes the host.
 *
 * <pre>
 * plan (NodeNetwork) ─► mesh       peers, endpoints, echo ─► wireguard: kernel or wireguard-go
 *                    ├► filter     isolation rules        ─► nftables, one table replaced atomically
 *                    ├► name       zone vt.internal       ─► UDP and TCP at S:1::53
 *                    ├► host       routes and sysctls     ─► compared and restored
 *                    ├► lan        bridged networks       ─► bridge ports and macvlan
 *                    ├► segment    VM networks            ─► bridges and VXLAN
 *                    └► translate  NAT64                  ─► tayga
 * </pre>
 *
 * <p><b>Architecture Invariant:</b> this module never contacts a server. All desired state comes from the node's plan,
 * so the network continues to work while the servers are unreachable.
 */
@NullMarked
package dev.vt.overlay;

import org.jspecify.annotations.NullMarked;
