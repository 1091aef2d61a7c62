/**
 * Translation between IPv4 and IPv6 on a node (ADR 88). A guest has an address of each family. Where the destination
 * or the node's uplink lacks the family that a client chose, {@code tayga} translates the packets.
 *
 * <pre>
 * IPv4 to the outside         tap ─► egress rules ─► masqueraded ─► uplink      (not translated)
 * IPv4 to a member            tap ─► tayga ─► IPv6 between the two members' addresses ─► isolation rules
 * IPv4 on an IPv6-only node   tap ─► tayga ─► an alias's IPv6 host, or the provider's NAT64 ─► egress rules
 * IPv6 to 64:ff9b::/96        tap ─► egress rules ─► tayga ─► masqueraded ─► uplink
 * </pre>
 *
 * <p>The translator is stateless: it only adds or removes the node's own /96. The packet filter replaces those
 * addresses with the real ones, so a new plan never restarts the translator.
 */
@NullMarked
package dev.vt.overlay.translate;

import org.jspecify.annotations.NullMarked;
