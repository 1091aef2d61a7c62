/** The subcommands of {@code vt sites} for an environment's code: deploys, updates, rollbacks, releases and health. */
@NullMarked
package dev.vt.cli.site.deploy;

import org.jspecify.annotations.NullMarked;
