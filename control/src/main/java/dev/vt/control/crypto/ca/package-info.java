/**
 * The cluster's certificate authority: one EC P-256 key, made by the first leader, that signs servers, nodes and edges
 * (security.md §4).
 *
 * <pre>
 * side record wrapped_key/ca ── master key ──► CertificateAuthority ──► ServerTls (server certificate, in memory)
 *                                                                 └──► client certificates of nodes and edges, from their CSRs
 * </pre>
 *
 * <p>All live as long as {@code certificates.life_days} said when they were signed, and are renewed from two thirds on (SC-6): servers
 * do so themselves ({@link dev.vt.control.crypto.ca.ServerCertificates}), nodes and edges ask ({@link dev.vt.control.fleet.enrollment.Renewer}).
 * How the authority itself changes (SC-7) is {@link dev.vt.control.authority}.
 *
 * <p>A node's or edge's identity is the subject of its client certificate: {@code CN} its id, {@code OU} its kind. There is no
 * revocation list: whether a certificate still counts is the member's state and fingerprint in the views (SC-8).
 */
@NullMarked
package dev.vt.control.crypto.ca;

import org.jspecify.annotations.NullMarked;
