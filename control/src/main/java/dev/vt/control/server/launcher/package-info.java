/**
 * The {@code vt server} command: its configuration, the first start, joining an existing cluster, and resetting an
 * operator's password.
 */
@NullMarked
package dev.vt.control.server.launcher;

import org.jspecify.annotations.NullMarked;
