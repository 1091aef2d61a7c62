/**
 * The packet filter, which enforces network isolation. Each node has one nftables table that is generated from its plan
 * and replaced in one transaction. {@link dev.vt.overlay.filter.Paths} implements the same rules as a function, to
 * explain why a connection is allowed or dropped.
 *
 * <pre>
 * from a tap ─► table netdev vt_…, one chain per tap: only the instance's own addresses pass
 *            ─► table inet vt_…: chain forward ─► to an instance: chain to_ENV
 *                                             ├─► from an instance: chain from_ENV, or chain egress
 *                                             └─► IPv4: chain egress, or the translator and then this chain again
 *                                chain input: only DNS and neighbour discovery from instances
 * </pre>
 *
 * <p>An edge sends from its host's address in {@code S:0::/80}. Only hosts have addresses in that range, so the filter
 * treats it as "edge" (ADR 40).
 */
@NullMarked
package dev.vt.overlay.filter;

import org.jspecify.annotations.NullMarked;
