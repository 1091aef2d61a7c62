/**
 * Chooses nodes for instances, tasks and VMs, and explains why a group is not in its desired state.
 *
 * <pre>
 * compute.instance, compute.reservation ──► SnapshotReader ──► scheduler.Planner ──► one batch per group
 * </pre>
 *
 * <p><b>Architecture Invariant:</b> the planner makes all decisions; this package only reads and appends, owns no
 * table, and holds no state between passes.
 *
 * <p><b>Architecture Invariant:</b> every batch requires the version of the {@code groups} row that it was planned
 * from, so a stale batch is rejected as a whole.
 */
@NullMarked
package dev.vt.control.compute.placement;

import org.jspecify.annotations.NullMarked;
