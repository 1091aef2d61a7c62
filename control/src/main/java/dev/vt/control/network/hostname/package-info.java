/**
 * Hostname ownership: a freed hostname stays reserved for its last org for a while, and a new one can require
 * verification before it is served.
 *
 * <pre>
 * last route deleted ──► reserved for its org ──24 h, or an operator──► free
 * route created while edge.hostname_proof = txt ──► pending ──TXT record found──► live
 *                                                      └──7 days──► deleted, and its hostname is free
 * </pre>
 *
 * <p>While a hostname has routes, {@link dev.vt.control.network.route} claims it for their environment. Reservations
 * are derived from route events and the deciding server's clock, and are pinned by an append precondition (ADR 51).
 */
@NullMarked
package dev.vt.control.network.hostname;

import org.jspecify.annotations.NullMarked;
