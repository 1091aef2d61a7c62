/**
 * Brings a project to what its project file declares, through the public API and without stored state (ADR 204).
 *
 * <pre>
 * ProjectSource (files) ─┐
 *                        ├─► each ResourcePlanner adds Steps ─► ProjectPlan ─► printed, confirmed, run in order
 * ProjectReader (API) ───┘
 * </pre>
 *
 * <p>Planners are pure. To add a resource type, add its keys to {@code ProjectSchema}, its state to {@code ActualEnv}, its planner to
 * {@link dev.vt.cli.apply.ProjectApply}, and its part of the file to {@code vt export}.
 */
@NullMarked
package dev.vt.cli.apply;

import org.jspecify.annotations.NullMarked;
