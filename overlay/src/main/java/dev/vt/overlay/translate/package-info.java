/**
 * IPv4 egress for IPv6-only instances, by NAT64 (ADR 88). {@code tayga} on each node translates packets addressed to
 * {@code 64:ff9b::/96}, and the node masquerades them behind its own IPv4 address.
 *
 * <pre>
 * instance ─► egress rules ─► vn… (tayga) ─► IPv4 from 100.64.0.0/16 ─► masqueraded ─► outside
 * </pre>
 */
@NullMarked
package dev.vt.overlay.translate;

import org.jspecify.annotations.NullMarked;
