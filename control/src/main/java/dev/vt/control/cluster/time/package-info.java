/** The server's time of day, protected from jumps of the system clock. */
@NullMarked
package dev.vt.control.cluster.time;

import org.jspecify.annotations.NullMarked;
