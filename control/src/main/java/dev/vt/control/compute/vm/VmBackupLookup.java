package dev.vt.control.compute.vm;

import dev.vt.api.node.VmBackupJob;
import dev.vt.control.compute.vm.state.RestorePoint;
import java.time.Instant;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** The queries on VM backups that this domain needs. The storage domain implements them. */
public interface VmBackupLookup {
    /** Returns the successful backup with the newest data, unless it is deleted. */
    Optional<RestorePoint> latest(Handle handle, String vmId);

    /** Returns the most recent failure, unless a later backup has succeeded. */
    Optional<Failure> lastFailure(Handle handle, String vmId);

    /** Returns the backup that the VM's node should be running. */
    Optional<VmBackupJob> job(Handle handle, Vm vm);

    /** A failed backup. */
    record Failure(
            String backupId,
            Instant failedAt,
            String reasonCode,
            @Nullable String detail) {}
}
