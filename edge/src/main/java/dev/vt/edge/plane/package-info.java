/**
 * The edge's client of the control plane: its identity, the stream of routing tables, and status reports.
 *
 * <p>Tables arrive on gRPC threads and are applied by one thread. When a stream ends, the active table stays in place
 * and the edge tries the other servers, with a backoff of 1 to 30 seconds after each round. It also leaves a server whose
 * pings stop.
 */
@NullMarked
package dev.vt.edge.plane;

import org.jspecify.annotations.NullMarked;
