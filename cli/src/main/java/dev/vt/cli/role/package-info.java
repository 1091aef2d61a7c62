/**
 * Help and completion entries for the commands that other modules implement: server, agent, edge, dev, admin, bench and
 * image.
 */
@NullMarked
package dev.vt.cli.role;

import org.jspecify.annotations.NullMarked;
