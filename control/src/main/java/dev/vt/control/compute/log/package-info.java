/**
 * Reads workload logs. Logs are stored on the nodes; a query is fanned out to the nodes of its instances, and the
 * results are
 * merged by time.
 *
 * <pre>
 * handler → LogQueries.open(node) → OpenLogs ──link──► agent; agent ──Logs stream──► LogQueries.attach → NodeLog (bounded) → LogHandlers → client
 * </pre>
 *
 * <p><b>Architecture Invariant:</b> the server stores no log lines. A node that does not answer is reported as
 * {@code partial}, never
 * omitted silently.
 */
@NullMarked
package dev.vt.control.compute.log;

import org.jspecify.annotations.NullMarked;
