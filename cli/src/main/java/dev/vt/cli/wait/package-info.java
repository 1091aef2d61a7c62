/** The {@code vt wait} command, which waits for a resource of any type. */
@NullMarked
package dev.vt.cli.wait;

import org.jspecify.annotations.NullMarked;
