/**
 * The server's local state: its data directory, and the event store behind a handle that can be shared before the store
 * is open.
 */
@NullMarked
package dev.vt.control.cluster.store;

import org.jspecify.annotations.NullMarked;
