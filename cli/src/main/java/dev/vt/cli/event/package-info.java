/** Commands that query and follow events, and the event formatting that other commands share. */
@NullMarked
package dev.vt.cli.event;

import org.jspecify.annotations.NullMarked;
