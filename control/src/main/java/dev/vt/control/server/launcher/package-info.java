/**
 * The {@code vt server} command: its configuration, the first start, and joining an existing cluster.
 */
@NullMarked
package dev.vt.control.server.launcher;

import org.jspecify.annotations.NullMarked;
