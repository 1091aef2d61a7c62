/**
 * Placement of instances on nodes: groups (one per process type of an environment), their instances, the scheduler and
 * the
 * deploy controller.
 *
 * <pre>
 * env.*, release.*, secret_bundle.*, node.* ──► groups, env_placement, node_reservations
 *                                                 │
 *                        SchedulerReconciler: SnapshotReader → scheduler.Planner → one batch per group
 *                                                 │ instance.allocated, instance.desired_state_changed
 *            NodePlans (what a node should run) ◄─┴─► instances_desired, instances_status, ipam, route_backends
 *                  │                                        ▲
 *                agent ──── Instances.report ── instance.status_changed
 *                                                 │
 *                        DeployController: groups → deploy.status_changed
 * </pre>
 *
 * <p>The desired state of an instance goes {@code running → draining → stopped}, and its reported status
 * {@code allocated →
 * booting ⇄ ready → … → stopped}. {@code stopped} is final in both. An instance's workload is immutable: {@code
 * instance.allocated} contains or references all of its inputs.
 *
 * <p><b>Architecture Invariant:</b> the planner makes all decisions; this package only reads and appends, and holds no
 * state
 * between passes.
 * <b>Architecture Invariant:</b> every batch requires the version of the {@code groups} row that it was planned from,
 * so a stale
 * batch is rejected as a whole.
 */
@NullMarked
package dev.vt.control.compute.placement;

import org.jspecify.annotations.NullMarked;
