/**
 * The rules by which a database changes its primary (ADR 208). Pure.
 *
 * <pre>
 * single → catching_up → syncing → in_sync → switching ────→ promoting → catching_up
 *              ↑____________|_________|  └─────┴→ failing_over ──┘
 * </pre>
 *
 * <p>If the new primary does not start, {@code promoting} is repeated with the other member.
 *
 * <p><b>Architecture Invariant:</b> safety depends on no clock of a server and on no failure detector. The log records each change before a
 * member learns of it, and each member measures the lease on its own clock.
 */
@NullMarked
package dev.vt.control.postgres.replication;

import org.jspecify.annotations.NullMarked;
