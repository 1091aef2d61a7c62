/**
 * Calls from this server to the other servers of the cluster, and the role of this server (leader or follower) in Raft
 * and in shared-database mode.
 */
@NullMarked
package dev.vt.control.server.peer;

import org.jspecify.annotations.NullMarked;
