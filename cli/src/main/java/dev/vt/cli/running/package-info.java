/** The list of all running operations. */
@NullMarked
package dev.vt.cli.running;

import org.jspecify.annotations.NullMarked;
