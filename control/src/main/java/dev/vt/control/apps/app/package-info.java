/**
 * Apps. An app is what a team ships, and has releases and environments. It belongs to a project, in which its name is unique.
 *
 * <p>An app can be deleted only when it has no environments, and its name is then free again. An app is neither the unit of execution (that is a
 * process type in an environment) nor the unit of access control (that is the org).
 */
@NullMarked
package dev.vt.control.apps.app;

import org.jspecify.annotations.NullMarked;
