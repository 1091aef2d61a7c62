/**
 * Deploys, which apply a release to an environment. A plan lists the changes, and the deploy applies exactly those in
 * one batch: desired releases, clamped scales, and the volumes and routes that the manifest manages.
 *
 * <pre>
 * Absent ──Start──► queued ──first pass──► rolling ──► succeeded
 *                     │                      ├──────► failed
 *                     └──── newer deploy ────┴──────► superseded
 * </pre>
 *
 * <p>A deploy with a release command stays queued and changes nothing until that task has succeeded;
 * {@link dev.vt.control.deploy.rollout.ReleaseGate} then applies it, or fails it.
 *
 * <p>{@link dev.vt.control.deploy.rollout.DeployPlanner} computes the changes and
 * {@link dev.vt.control.deploy.rollout.DeployDecider} decides whether they are allowed; both are pure. This package
 * creates and supersedes deploys. The deploy controller tracks their progress and records it through
 * {@link dev.vt.control.deploy.rollout.Deploys}.
 *
 * <p>Invariants: a deploy makes the changes that its plan showed, or is refused ({@code plan_stale}). Terminal states
 * are final. An environment's secrets must be set or confirmed before its first deploy.
 */
@NullMarked
package dev.vt.control.deploy.rollout;

import org.jspecify.annotations.NullMarked;
