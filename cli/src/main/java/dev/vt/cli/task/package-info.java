/**
 * Commands for tasks: {@code vt run} and {@code vt tasks}, and the task output shown by {@code vt deploy} and {@code vt
 * status}.
 */
@NullMarked
package dev.vt.cli.task;

import org.jspecify.annotations.NullMarked;
