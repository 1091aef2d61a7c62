/**
 * The node role, {@code vt agent}: runs the workloads in the node's plan and reports their status.
 *
 * <pre>
 * server ──plan──► link ──► plan ─────► instance/&lt;id&gt; ──► boot ──► VmDriver ──► guest
 *        ◄─status── outbox ◄──────────────┤    ├─ image cache, scratch disk, tap, secrets
 *                                         └── volume/&lt;id&gt; ──► pool; snapshots, backups, restores
 *        ◄─exec, logs (dialled by the agent)───┴─ log segments
 * </pre>
 *
 * <p><b>Architecture Invariant:</b> the agent never reads a manifest or a database. The plan is its only source of
 * desired state.
 */
@NullMarked
package dev.vt.agent;

import org.jspecify.annotations.NullMarked;
