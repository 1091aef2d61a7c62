/**
 * One node's part of the WireGuard mesh: its peers, their underlay endpoints and their reachability.
 *
 * <pre>
 * plan ─► MeshRules (validates) ─► Mesh, one thread: every second, and when the plan changes
 *            DeviceState ─► EndpointChoice ─► PeerReconciliation ─► DeviceChange
 *         MeshEcho, two threads: probes each peer over the overlay and replies to probes
 * </pre>
 */
@NullMarked
package dev.vt.overlay.mesh;

import org.jspecify.annotations.NullMarked;
