/**
 * Enrollment of machines into the cluster. An operator creates a single-use token. The machine generates its key, and
 * exchanges the token and a certificate request for an identity.
 *
 * <pre>
 * POST /v1/enrollment-tokens ─► open ─► consumed (with node.enrolled or edge.enrolled, in one batch)
 *                                  └──► revoked
 * Enrollment.Enroll (gRPC, no client certificate) ─► Enroller ─► certificate, CA, id, overlay address and block
 * Enrollment.Renew  (the same)                    ─► CertificateRenewer ─► new certificate
 * Enrollment.FetchMasterKey (the same)            ─► MasterKeyGrants ─► master.key, for a server before it enrolls
 * </pre>
 *
 * <p>Consuming a token is conditional on the version that was read, so exactly one of two machines with the same token
 * succeeds. Expiry is checked against the proposer's clock. Only the token's SHA-256 hash is stored.
 *
 * <p>A machine saves its key before it sends the request, and the servers retain the response for an hour, so running
 * the same command again resumes an interrupted enrollment.
 */
@NullMarked
package dev.vt.control.fleet.enrollment;

import org.jspecify.annotations.NullMarked;
