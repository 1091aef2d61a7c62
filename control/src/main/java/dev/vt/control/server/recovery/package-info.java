/**
 * Commands that work on a data directory without a running control plane: back up, verify, restore, and recover a
 * cluster from its last server.
 */
@NullMarked
package dev.vt.control.server.recovery;

import org.jspecify.annotations.NullMarked;
