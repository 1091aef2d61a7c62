/**
 * Concurrent clients that behave like real ones: each calls any server over HTTPS, and uses consistency headers,
 * resource versions and idempotency keys. They pass their observations to the
 * {@link dev.vt.simulation.history.Recorder} and check nothing.
 *
 * <p>A register is the description of an app, and its version is the {@code ETag}. A set element is a personal token,
 * because token names need not be unique: only the idempotency key prevents duplicates.
 */
@NullMarked
package dev.vt.simulation.load;

import org.jspecify.annotations.NullMarked;
