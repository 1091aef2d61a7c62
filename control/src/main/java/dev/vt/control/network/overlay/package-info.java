/**
 * The overlay network configuration of each node: its peers, the environments of its instances, and the ports that
 * routes target. The configuration is not stored. It is derived from nodes, instances and routes, and sent in the node
 * plan.
 *
 * <pre>
 * NodeNetworks: one snapshot of the views ─► NetworkFacts ─► NetworkPlanner, pure ─► NodeNetwork ─► node plan
 * </pre>
 *
 * <p>Every instance has an address in its node's block, so peers need to know only a node's block and its own address.
 */
@NullMarked
package dev.vt.control.network.overlay;

import org.jspecify.annotations.NullMarked;
