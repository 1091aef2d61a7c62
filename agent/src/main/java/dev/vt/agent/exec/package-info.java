/**
 * Exec and port-forward sessions. A server announces a session on the link; the agent calls back and relays frames
 * between that call and the guest. Buffers are bounded and nothing is dropped, so a slow end applies backpressure to
 * the other.
 *
 * <p>A command can wait for a disconnected client to resume ({@link dev.vt.agent.exec.SessionOutput}). A session can
 * also carry connections to ports of the guest ({@link dev.vt.agent.exec.ForwardSession}).
 */
@NullMarked
package dev.vt.agent.exec;

import org.jspecify.annotations.NullMarked;
