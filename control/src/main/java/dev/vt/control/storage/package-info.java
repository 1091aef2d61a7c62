/**
 * Volumes, and the snapshots, backups, restores and moves of volumes. {@link dev.vt.control.storage.StorageDomain}
 * wires the domain.
 */
@NullMarked
package dev.vt.control.storage;

import org.jspecify.annotations.NullMarked;
