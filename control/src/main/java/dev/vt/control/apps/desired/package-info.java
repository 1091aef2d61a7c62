/**
 * Desired releases: the release that each process type of an environment should run. Deploys set them; the scheduler,
 * scaling and routes read them.
 *
 * <p>The event, {@code env.desired_release_set}, belongs to the environment aggregate. A null release means that the
 * process type is removed. Placement tracks what actually runs.
 */
@NullMarked
package dev.vt.control.apps.desired;

import org.jspecify.annotations.NullMarked;
