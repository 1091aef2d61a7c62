/**
 * TCP probes that exclude unreachable backends. {@link dev.vt.edge.probe.BackendProber} probes periodically, if enabled
 * or while no server reports readiness. {@link dev.vt.edge.probe.SuspectWatch} probes immediately when a client's
 * connect is slow. {@code RegionProber} orders the other regions by their round trips.
 *
 * <p><b>Architecture Invariant:</b> a probe can only exclude backends. Only a server adds them, and if all fail their
 * probes, all are tried.
 */
@NullMarked
package dev.vt.edge.probe;

import org.jspecify.annotations.NullMarked;
