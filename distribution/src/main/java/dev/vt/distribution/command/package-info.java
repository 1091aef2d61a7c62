/**
 * The command lines of the roles: {@code vt server}, {@code vt admin}, {@code vt agent}, {@code vt edge} and {@code vt bench}.
 * Each command is a picocli class that declares its flags and their help, and calls its role's module with the parsed
 * values. {@link dev.vt.distribution.command.RoleCommandLine} parses, prints help and reports errors for all of them.
 *
 * <p>To add a flag, add an {@code @Option} field to the command and pass its value on in {@code run()}.
 *
 * <p><b>Architecture Invariant:</b> the role modules do not parse arguments, and a usage error never quotes an unexpected
 * argument, which could be a misplaced secret.
 */
@NullMarked
package dev.vt.distribution.command;

import org.jspecify.annotations.NullMarked;
