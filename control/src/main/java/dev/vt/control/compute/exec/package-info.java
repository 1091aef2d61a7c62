/**
 * Exec sessions: a command in a running instance, relayed (exec-and-logs.md §§1–5).
 *
 * <pre>
 * granted → connected ⟲ → ended;  granted → ended (connect_timeout, operator_revoked)
 * client ⇄ WebSocket ⇄ ExecRelay ⇄ gRPC stream the agent dialled back ⇄ agent ⇄ guest
 * </pre>
 *
 * <p>A grant is used once, and the log decides by whom: {@code exec_session.connected} carries the expected sequence and removes the grant in
 * one batch (EX2). The token travels in the first frame only (EX3).
 *
 * <p>A session that may wait for a client that was cut off stays connected meanwhile: the node holds its output, and whoever began it gets another
 * token, for any server (EX10). A port forward is a session that carries connections instead of a command
 * ({@link dev.vt.kernel.tunnel}, ADR 89): the same grant, path, limits, audit and end.
 *
 * <p><b>Architecture Invariant:</b> bytes are relayed under back-pressure and never dropped (EX8); content is never recorded (§5).
 */
@NullMarked
package dev.vt.control.compute.exec;

import org.jspecify.annotations.NullMarked;
