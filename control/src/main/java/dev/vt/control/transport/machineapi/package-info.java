/**
 * The machine API: the gRPC services that agents, edges and other servers call with client certificates.
 *
 * <pre>
 * TLS 1.3 ─► PeerAuthenticator ─► NodePlaneService ─► NodeStreams ─► NodeStream ─► heartbeats, statuses
 *                              └► EdgePlaneService ─► EdgeStreams    StreamSender ◄─ LogTail: a new snapshot is due
 *         without certificate ─► EnrollmentService ─► enrollment.Enroller, enrollment.CertificateRenewer
 *         with a bearer token ─► the services of transport.grpc
 * </pre>
 *
 * <p>A node plan or routing table is always built as a full snapshot. It is built when the stream can accept it and
 * after the head of the event log was read, so it is never older than its cursor. An unchanged snapshot is not sent.
 * Revoking a member closes its streams.
 *
 * <p><b>Architecture Invariant:</b> this package makes no decisions. It passes reports to the packages that own the
 * resources, and sends what they supply.
 */
@NullMarked
package dev.vt.control.transport.machineapi;

import org.jspecify.annotations.NullMarked;
