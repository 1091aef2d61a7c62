/**
 * Network policies. A policy lets the instances of one environment connect to a TCP port of another environment in the same org. Without a
 * policy, an environment can reach only itself.
 *
 * <p>A policy is enforced on every node that runs instances of either environment; {@code dev.vt.overlay.filter} filters the packets. Deleting
 * a policy closes its open connections.
 *
 * <p>A policy belongs to its target environment, so the permission to change that environment is required. Deleting either environment deletes
 * the policy.
 */
@NullMarked
package dev.vt.control.network.policy;

import org.jspecify.annotations.NullMarked;
