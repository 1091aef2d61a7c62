/**
 * Networks that operators make for VMs (network.md §5): layer-2 segments that span the cluster, beside the platform's address on
 * {@code eth0}.
 *
 * <pre>
 * created ──► VMs join and leave while they are stopped ──► empty ──► deleted
 * </pre>
 *
 * <p>A network gives its members their addresses; two networks may have equal ones, because no frame passes between them. A VM that is
 * deleted has left. What nodes make of it is {@code dev.vt.overlay.segment}'s ({@code docs/adr/0096}).
 */
@NullMarked
package dev.vt.control.compute.vmnetwork;

import org.jspecify.annotations.NullMarked;
