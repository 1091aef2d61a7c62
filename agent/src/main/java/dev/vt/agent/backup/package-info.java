/**
 * Backups of devices to a remote store. A {@link dev.vt.agent.backup.BackupEngine} stores and returns byte streams; it
 * knows nothing of volumes or plans.
 *
 * <p>The engine runs restic as a child process. The key is in a file on a tmpfs while restic runs. Restic is killed if
 * its input fails or the agent exits, so it never stores a truncated stream as complete.
 */
@NullMarked
package dev.vt.agent.backup;

import org.jspecify.annotations.NullMarked;
