/** The process environment of a command: standard streams, variables, clock and Ctrl-C. */
@NullMarked
package dev.vt.cli.shell;

import org.jspecify.annotations.NullMarked;
