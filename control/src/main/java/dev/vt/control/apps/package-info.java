/**
 * The desired state of applications: projects, apps, environments, releases, scale, secrets and image registries.
 * {@link dev.vt.control.apps.AppsDomain} wires the domain.
 */
@NullMarked
package dev.vt.control.apps;

import org.jspecify.annotations.NullMarked;
