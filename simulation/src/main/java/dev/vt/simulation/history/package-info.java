/**
 * The history that clients observed: each call, with the interval in which it took effect, if it did.
 *
 * <p>Checkers see only the history, so it must record only what is certain. A response that does not rule out an effect
 * is permanently {@link dev.vt.simulation.history.Outcome.Unknown}.
 */
@NullMarked
package dev.vt.simulation.history;

import org.jspecify.annotations.NullMarked;
