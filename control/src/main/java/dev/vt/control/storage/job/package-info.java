/**
 * Work on volumes that ends: snapshots, backups and restores (storage.md §4–§6). All three live alike.
 *
 * <pre>
 * queued ──► running ──► succeeded        the node reports; a snapshot is deleted, a backup pruned afterwards
 *    └─────────┴───────► failed
 * </pre>
 *
 * <p>A backup reads a snapshot made for it, which goes when it ends. A restore always fills a new volume, which no instance gets
 * before its node has verified it. A backup exists if, and only if, its success is in the log (ST15).
 *
 * <p>The password of a volume's repository is a side record under the master key, made with its first backup, and handed to the
 * node that runs the job and to nobody else (ST12). What is to be made and pruned when is decided by {@link BackupPlanner}.
 */
@NullMarked
package dev.vt.control.storage.job;

import org.jspecify.annotations.NullMarked;
