/** Commands for environments, including {@code vt status}. */
@NullMarked
package dev.vt.cli.env;

import org.jspecify.annotations.NullMarked;
