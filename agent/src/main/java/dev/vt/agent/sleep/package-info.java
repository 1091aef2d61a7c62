/**
 * The node's services for instances with {@code sleep_after} (ADR 209): detecting idleness, holding connections, storing memory, and
 * the pool that awake instances share. Each instance's actor decides when to use them.
 *
 * <p><b>Architecture Invariant:</b> nothing here contacts a server.
 */
@NullMarked
package dev.vt.agent.sleep;

import org.jspecify.annotations.NullMarked;
