/**
 * Dedicated IPv4 addresses. An environment can allocate one address from the operator's pool, and edges then also serve
 * its routes on that address. Traffic between edge and instance remains IPv6.
 *
 * <pre>
 * off ──enable: the lowest free address──► on ──disable──► off; the address is not reused for network.address_cooldown
 * </pre>
 *
 * <p>The pool is {@code network.ipv4_pool} in the configuration. An address that is removed from the pool stays with
 * its owner, but is not allocated again. A precondition resolves concurrent allocations of the same address when the
 * batch is applied.
 */
@NullMarked
package dev.vt.control.network.ipv4;

import org.jspecify.annotations.NullMarked;
