/** Converts the Compose file that a {@code vt.toml} refers to whenever it is read, and applies the secrets of its files (ADR 246). */
@NullMarked
package dev.vt.cli.compose;

import org.jspecify.annotations.NullMarked;
