/**
 * The cluster's certificate authority (CA): one EC P-256 key, created by the first leader, that signs the certificates
 * of servers, nodes and edges.
 *
 * <pre>
 * side record wrapped_key/ca ── master key ──► CertificateAuthority ──► ServerTls (server certificate, in memory)
 *                                                                 └──► client certificates of nodes and edges, from their CSRs
 * </pre>
 *
 * <p>A certificate's lifetime is the value of {@code certificates.life_days} when it was signed, and it is renewed
 * after two thirds of that. Servers renew their own ({@link dev.vt.control.crypto.ca.ServerCertificates}); nodes and
 * edges request a renewal ({@code fleet.enrollment}). CA rotation is in {@code fleet.carotation}.
 *
 * <p>The identity of a node or edge is the subject of its client certificate: {@code CN} is its id and {@code OU} its
 * kind. There is no revocation list: the member's state and fingerprint in the views decide whether a certificate is
 * still accepted.
 */
@NullMarked
package dev.vt.control.crypto.ca;

import org.jspecify.annotations.NullMarked;
