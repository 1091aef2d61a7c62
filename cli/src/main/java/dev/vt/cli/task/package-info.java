/** {@code vt run} and {@code vt tasks}, and what {@code vt deploy} and {@code vt status} show of tasks. */
@NullMarked
package dev.vt.cli.task;

import org.jspecify.annotations.NullMarked;
