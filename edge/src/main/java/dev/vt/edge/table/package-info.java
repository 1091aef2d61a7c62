/**
 * The routing table of an edge: an immutable snapshot of listeners, routes and backends, and the state that is retained
 * across tables.
 *
 * <pre>
 *   EdgeTable (JSON) ──TableCompiler──► RoutingTable ──atomic swap──► event loops
 *        │                                   │
 *        └── TableStore: last five, on disk  └── RouteState, BackendState: counters, ejections; carried over by LiveState
 * </pre>
 *
 * <p>Cluster settings arrive with the table and are swapped with it. They also apply to open connections.
 *
 * <p><b>Architecture Invariant:</b> a connection looks up its route in one table, once; a table is never modified.
 */
@NullMarked
package dev.vt.edge.table;

import org.jspecify.annotations.NullMarked;
