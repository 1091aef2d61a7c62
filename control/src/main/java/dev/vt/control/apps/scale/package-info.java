/**
 * Scaling and restarts: the two changes to an environment's processes that need no deploy.
 *
 * <p>A stored scale overrides the manifest's {@code scaling.min} and persists across deploys. A deploy whose limits no
 * longer allow it clamps it, and shows that in its plan. Zero is always allowed.
 * For a process with a target, {@code Autoscaler} sets the same stored scale.
 *
 * <p>Both are events of the environment, which the scheduler acts on. A restart changes the {@code group_spec_hash} and
 * so causes a normal rollout.
 */
@NullMarked
package dev.vt.control.apps.scale;

import org.jspecify.annotations.NullMarked;
