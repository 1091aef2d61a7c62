/**
 * Commands for the secrets of an environment.
 *
 * <p><b>Architecture Invariant:</b> no command accepts a secret value as an argument.
 */
@NullMarked
package dev.vt.cli.secret;

import org.jspecify.annotations.NullMarked;
