/**
 * A move: a volume and its process on their way to another node (storage.md §7, ADR 158).
 *
 * <pre>
 * copying ──► stopping ──► saving ──► restoring ──► starting ──► succeeded
 *    │  └──── without a process ────────►│             └──► failed: the new volume is in place, the old one is kept
 *    └───────────┴───────────┴───────────┴──► failed, cancelled: the old volume is in place, the new one is freed
 * </pre>
 *
 * <p>Nothing writes to the old volume after the backup that is restored: its attachment is held, or, if it has none, the move has the claim
 * that one would need. Each step is one batch, decided by {@link MovePlanner} from the views alone, so a new leader goes on where the last one was.
 *
 * <p>Nodes know nothing of moves. They see backups, a restore, and instances that stop and start.
 */
@NullMarked
package dev.vt.control.storage.move;

import org.jspecify.annotations.NullMarked;
