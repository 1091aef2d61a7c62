/**
 * Help and completion entries for the roles that other modules implement: server, agent, edge, dev, admin, bench and
 * image.
 */
@NullMarked
package dev.vt.cli.roles;

import org.jspecify.annotations.NullMarked;
