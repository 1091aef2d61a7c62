/**
 * The vt command line client. {@link dev.vt.cli.Cli} runs a command line; this package also builds the command tree,
 * and renders help and shell completion.
 *
 * <p>Each resource has a package with its commands and one {@link dev.vt.cli.command.CommandProvider}, which registers
 * them. The shared packages are {@code command}, {@code core}, {@code resource}, {@code rollout}, {@code output},
 * {@code http}, {@code config}, {@code error}, {@code shell} and {@code json}.
 *
 * <p><b>Architecture Invariant:</b> the CLI depends only on the HTTP API; it imports nothing from control, agent or
 * edge.
 */
@NullMarked
package dev.vt.cli;

import org.jspecify.annotations.NullMarked;
