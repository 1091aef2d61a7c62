/**
 * Backs up the control plane continuously to the first backup store, and reads that backup for a restore.
 *
 * <pre>
 * control-plane/CLUSTER/log/CHAIN/NUMBER-BATCH-EVENT.vtbackup   number 0 is a full archive; each further one is a segment
 * control-plane/CLUSTER/events/KEY/AFTER-LAST-HASH.vtbackup     a block of old events, which the archives share
 * control-plane/CLUSTER/images/KEY/DIGEST.PART                  a blob of the built-in registry, in parts
 * </pre>
 *
 * <p>Every object is a {@code BackupFile} under the master key. A new chain starts with each leader, master key and store, and after
 * {@code backup.full_every_hours}.
 *
 * <p><b>Architecture Invariant:</b> a chain has one writer, in one term of leadership. Neither a former leader nor a restored cluster can therefore mix
 * its history into that of another.
 */
@NullMarked
package dev.vt.control.cluster.continuousbackup;

import org.jspecify.annotations.NullMarked;
