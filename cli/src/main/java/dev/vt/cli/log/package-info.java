/** Commands that show and follow logs, and the log formatting that other commands share. */
@NullMarked
package dev.vt.cli.log;

import org.jspecify.annotations.NullMarked;
