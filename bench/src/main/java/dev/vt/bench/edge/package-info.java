/**
 * Compares the edge with HAProxy and nginx. {@link dev.vt.bench.edge.EdgeBench} measures, and
 * {@code scripts/bench-edge.sh}
 * creates the network.
 *
 * <pre>
 *   namespace of clients ──veth── namespace of the proxies ──veth── namespace of the backend
 *   EdgeBench, EdgeBenchClients    vt, HAProxy, nginx on core 0      EdgeBenchBackend
 * </pre>
 *
 * All three proxies run throughout, but only one has load at a time. Rounds are interleaved, figures are medians, and
 * CPU time is
 * that of the proxy's process (proc(5), stat).
 */
@NullMarked
package dev.vt.bench.edge;

import org.jspecify.annotations.NullMarked;
