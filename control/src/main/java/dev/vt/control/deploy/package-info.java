/**
 * Deploys, which apply a release to an environment across the other domains, and the defaults for a new app. {@link
 * dev.vt.control.deploy.DeployDomain} wires the domain.
 */
@NullMarked
package dev.vt.control.deploy;

import org.jspecify.annotations.NullMarked;
