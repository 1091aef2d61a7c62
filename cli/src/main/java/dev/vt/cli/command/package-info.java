/**
 * Command registration. Each package of commands has a {@link dev.vt.cli.command.CommandProvider} that declares the
 * names, help groups and examples of its commands.
 *
 * <p><b>Architecture Invariant:</b> registration instantiates no command. Building picocli's model by reflection
 * dominates the run time of a short command, so only the invoked top-level command and its subcommands are built.
 */
@NullMarked
package dev.vt.cli.command;

import org.jspecify.annotations.NullMarked;
