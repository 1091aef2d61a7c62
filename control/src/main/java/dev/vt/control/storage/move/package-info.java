/**
 * Volume moves, which transfer a volume and its process to another node by backup and restore (ADR 158).
 *
 * <pre>
 * copying ──► stopping ──► saving ──► restoring ──► starting ──► succeeded
 *    │  └──── without a process ────────►│             └──► failed: the new volume is in place, the old one is kept
 *    └───────────┴───────────┴───────────┴──► failed, cancelled: the old volume is in place, the new one is freed
 * </pre>
 *
 * <p>Nothing writes to the old volume after the final backup: its attachment is held or, if it has none, the move holds
 * the claim
 * that an attachment would need. Each step is one batch that {@link MovePlanner} decides from the views alone, so a new
 * leader
 * resumes where the previous one stopped.
 *
 * <p>Nodes are unaware of moves. They see only backups, a restore, and instances that stop and start.
 */
@NullMarked
package dev.vt.control.storage.move;

import org.jspecify.annotations.NullMarked;
