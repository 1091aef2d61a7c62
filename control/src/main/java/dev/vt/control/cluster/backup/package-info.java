/**
 * Backup and restore of a control plane (cluster.md B1, B2): by the owner of its data on the machine itself, and backups alone also
 * over the API, as a noun: requested ─► succeeded | failed, succeeded ─► pruned. The leader makes those and keeps the newest files.
 *
 * <pre>
 * vt server backup   log + side records of one moment ─► gzip ─► chunks, each sealed ─► file
 * vt server restore  file ─► an empty database ─► cluster.recovered, recovery epoch + 1 ─► replay into views ─► verify
 *      --from-survivor  Raft log of one server ─► its own database ─► the same
 * </pre>
 *
 * <p>A file has a key of its own, wrapped by the master key or by a passphrase. The master key is never in it: whoever restores
 * brings it along, because what the log keeps sealed is sealed by it. Views are not in it, they are replayed.
 */
@NullMarked
package dev.vt.control.cluster.backup;

import org.jspecify.annotations.NullMarked;
