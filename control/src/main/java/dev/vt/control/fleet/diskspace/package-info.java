/**
 * The free disk space of servers and nodes. Nodes report theirs in heartbeats, and servers when they compare their
 * state. Nothing is stored, because a server with a full disk cannot store anything.
 */
@NullMarked
package dev.vt.control.fleet.diskspace;

import org.jspecify.annotations.NullMarked;
