/**
 * Applies batches to the database and computes their results. Direct mode, Raft mode and replay use the same classes.
 *
 * <pre>
 * PreparedBatch → BatchApplier ─ Preconditions ─ rejected ──► result stored, applied index + 1
 *                      └ hold → number, chain, core projections, side records, log_head
 * </pre>
 *
 * <p><b>Architecture Invariant:</b> apply is deterministic. Nothing here reads a clock, a random source, the locale,
 * the time zone
 * or the environment, or iterates in an order other than batch or key order; a test scans the class files for
 * violations.
 */
@NullMarked
package dev.vt.eventlog.apply;

import org.jspecify.annotations.NullMarked;
