/**
 * A task: one command run to its end in a fresh instance of a release. A deploy creates one for its release command, a user with
 * {@code vt run}, and the {@link dev.vt.control.compute.task.ScheduleReconciler} for a process with a {@code schedule}.
 *
 * <pre>
 * pending ──placed──► running ──instance stopped, or node lost──► succeeded | failed | cancelled ──► pruned
 *    └──── cancelled, or no node within five minutes ───────────► failed | cancelled
 * skipped (a scheduled time at which nothing ran) ──────────────────────────────────────────────────► pruned
 * </pre>
 *
 * <p>{@link dev.vt.control.compute.task.TaskPlanner} decides the next step of a task and {@link dev.vt.control.compute.task.SchedulePlanner}
 * whether a run is due; both are pure. The instance belongs to {@code compute.instance}.
 *
 * <p><b>Architecture Invariant:</b> a task runs at most once. It gets one instance, in the batch that makes it {@code running},
 * and the agent never boots that instance a second time. Nothing here retries.
 * <b>Architecture Invariant:</b> events hold the redacted command only.
 */
@NullMarked
package dev.vt.control.compute.task;

import org.jspecify.annotations.NullMarked;
