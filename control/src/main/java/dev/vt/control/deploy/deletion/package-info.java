/**
 * Deletes a project, an app or an environment with everything in it.
 *
 * <p>A cascade calls the delete endpoint of each resource, so the permissions, events and audit records are those of
 * single deletions. It checks all permissions, obstacles and the confirmed plan before the first deletion.
 * It is not atomic and stores no state: if the
 * server fails during a cascade, the same request deletes the rest.
 */
@NullMarked
package dev.vt.control.deploy.deletion;

import org.jspecify.annotations.NullMarked;
