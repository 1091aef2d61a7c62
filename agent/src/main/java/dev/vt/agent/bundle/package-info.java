/**
 * Which kernel bundle new guests boot (runtime.md §6, ADR 160).
 *
 * <p>A node has its own, the one that its agent was started with, and whatever its administrator put beside it. The cluster may name one of those. It
 * is booted only if a key on this node has signed it, for a bundle has programs that the host runs as root. Nothing here downloads or deletes one.
 */
@NullMarked
package dev.vt.agent.bundle;

import org.jspecify.annotations.NullMarked;
