/**
 * The backup policy of volumes, VMs and site environments: schedule, retention, retry and restore drills. Each of the
 * three is a <em>subject</em>.
 *
 * <p>{@link BackupPlanner} makes every decision that depends on a {@link BackupPolicy}. A {@link BackupAdapter} per kind
 * of subject supplies the facts and starts the drills. This package serves the policy, the drills and the overview
 * through the adapters.
 *
 * <p><b>Architecture Invariant:</b> nothing here reads or writes a backup store. Taking and restoring backups belongs to
 * the package of each kind.
 */
@NullMarked
package dev.vt.control.storage.backuppolicy;

import org.jspecify.annotations.NullMarked;
