/**
 * The IPv4 add-on (network.md A7, ingress.md R5): an environment takes one address of the operator's pool, and edges serve its routes
 * there too. Between edge and instance everything stays IPv6.
 *
 * <pre>
 * off ──enable: the lowest free address──► on ──disable──► off; the address cools down for network.address_cooldown (A6)
 * </pre>
 *
 * <p>The pool is {@code network.ipv4_pool} of the configuration. An address that leaves the pool stays whose it is; it is not given out
 * again. Two who want the last one are told apart by a claim when the batch is applied.
 */
@NullMarked
package dev.vt.control.network.ipv4;

import org.jspecify.annotations.NullMarked;
