/**
 * Certificates of HTTP routes: one per org and hostname, created with the first route and deleted with the last. Its row belongs to one
 * of the environments that use the hostname, and is replaced when that environment stops doing so.
 *
 * <pre>
 * route ──► CertificateReconciler ──► created ──┬─ local name ──► the cluster's CA ─────────────┐
 *                                               ├─ other name ──► AcmeReconciler (HTTP-01) ─────┼─► issued ──► edges
 *                                               └─ upload ──────► UploadedCertificate (checks) ─┘
 * </pre>
 *
 * <p>{@link dev.vt.control.network.certificate.CertificatePlanner} decides when the next attempt is due. A DNS check
 * never delays an attempt: it explains failures, and brings a retry forward once the records are right.
 *
 * <p>{@link dev.vt.control.network.certificate.AcmeLimits} keeps orders within the CA's weekly limits, and an ACME
 * certificate outlives its route so that the hostname can return without an order (ADR 197).
 *
 * <p>The cluster can also own one wildcard certificate for its app domain, uploaded or ordered by DNS-01 through a {@link
 * dev.vt.control.network.certificate.Delegation}. While it is valid, the managed certificates of the names below it stay empty, and edges
 * serve the wildcard instead (ADR 207).
 *
 * <p>Invariants: private keys are side records under the master key, and in no event, log or API response. A challenge
 * is published by an event, and validation starts after the edges have acknowledged it. A development server
 * never contacts the default ACME directory.
 *
 * <p>Certificates of servers, nodes and edges belong to {@link dev.vt.control.crypto.ca}.
 */
@NullMarked
package dev.vt.control.network.certificate;

import org.jspecify.annotations.NullMarked;
