/**
 * Selection of the kernel bundle that new guests boot (ADR 160).
 *
 * <p>A node has the bundle that its agent was started with, and any bundles that the administrator installed next to
 * it. The cluster may name one of those as the default. It is booted only if a key on this node has signed it, because
 * a bundle contains programs that the host runs as root. This package never downloads or deletes a bundle.
 */
@NullMarked
package dev.vt.agent.bundle;

import org.jspecify.annotations.NullMarked;
