/** The {@code vt launch} command and its manifest templates. */
@NullMarked
package dev.vt.cli.launch;

import org.jspecify.annotations.NullMarked;
