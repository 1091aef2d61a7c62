/**
 * Projects, which group the apps of an org.
 *
 * <p>A project's name is unique in its org. A project can be deleted only when it has no apps, and its name is then free again. A project grants
 * no permissions; those come from membership in the org.
 */
@NullMarked
package dev.vt.control.apps.project;

import org.jspecify.annotations.NullMarked;
