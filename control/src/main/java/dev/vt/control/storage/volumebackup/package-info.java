/**
 * Volume jobs: snapshots, backups and restores. All three have the same lifecycle.
 *
 * <pre>
 * queued ──► running ──► succeeded        reported by the node; later a snapshot is deleted, a backup pruned
 *    └─────────┴───────► failed
 * </pre>
 *
 * <p>A backup reads its own snapshot, which is deleted when the backup ends. A restore always fills a new volume, which
 * no
 * instance can use until the node has verified it. A backup counts as existing only if its success is in the event log.
 *
 * <p>The password of a volume's repository is a side record under the master key. It is created with the first backup
 * and
 * delivered only to the node that runs a job. {@link VolumeBackupAdapter} connects volumes to the backup policy.
 */
@NullMarked
package dev.vt.control.storage.volumebackup;

import org.jspecify.annotations.NullMarked;
