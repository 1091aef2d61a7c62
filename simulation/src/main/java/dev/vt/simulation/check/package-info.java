/**
 * Pure checkers that find violations in histories and logs. They do no I/O, so a saved history can be checked again.
 *
 * <ul>
 * <li>{@link dev.vt.simulation.check.Linearizability}: each call on a register appears to take effect at one instant
 * <li>{@link dev.vt.simulation.check.Sessions}: a client never sees an older state than it has already seen
 * <li>{@link dev.vt.simulation.check.SetCheck}: every acknowledged addition is present exactly once
 * <li>{@link dev.vt.simulation.check.LogCheck}: all servers have the same events, and views that match a replay
 * </ul>
 *
 * <p>Each has tests with histories that must fail, because a checker that cannot fail proves nothing.
 */
@NullMarked
package dev.vt.simulation.check;

import org.jspecify.annotations.NullMarked;
