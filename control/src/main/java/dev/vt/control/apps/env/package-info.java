/**
 * Environments. An environment runs the process types of an app with its own scale, secrets and routes. Its name is unique in the app.
 *
 * <p>An environment cannot be deleted while it has routes or volumes. After deletion its name is free again. In a protected environment, exec,
 * secret writes and deletions require an admin.
 *
 * <p>Other packages decide what runs in an environment. They append their events, such as {@code env.scale_set} and
 * {@code env.desired_release_set}, to the same aggregate. For those events this package only advances the resource version.
 */
@NullMarked
package dev.vt.control.apps.env;

import org.jspecify.annotations.NullMarked;
