/**
 * The event log, which is the single source of truth of a cluster.
 *
 * <pre>
 * handler → Batch → EventLog.append → one transaction { preconditions, events, side records, core views, log_head } → result
 * </pre>
 *
 * <p><b>Architecture Invariant:</b> apply reads only the batch and the database; ids, times and random values are part
 * of the
 * batch. <b>Architecture Invariant:</b> only {@link dev.vt.eventlog.EventLog#append} changes state.
 */
@NullMarked
package dev.vt.eventlog;

import org.jspecify.annotations.NullMarked;
