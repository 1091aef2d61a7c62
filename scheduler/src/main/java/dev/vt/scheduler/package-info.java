/**
 * The scheduler, as pure functions from a snapshot to actions. It decides which instances should exist and where; it
 * starts
 * nothing.
 *
 * <pre>
 * Snapshot ──► Planner ──► Plan { actions, gaps, wakeAt }
 *               │ 1 each group: find lost, failed, surplus and missing instances
 *               │ 2 all groups: place missing instances by priority, with organizations taking turns
 *               └ 3 each group: stop the old instances that can stop, and explain any remaining gap
 * </pre>
 *
 * <p><b>Architecture Invariant:</b> no I/O, no clock, no random source: time and ids are passed in.
 * <b>Architecture Invariant:</b> no state is kept between passes, so the caller may discard a whole plan.
 */
@NullMarked
package dev.vt.scheduler;

import org.jspecify.annotations.NullMarked;
