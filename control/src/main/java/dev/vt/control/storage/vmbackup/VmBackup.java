package dev.vt.control.storage.vmbackup;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.backup.recovery.Catalog;
import dev.vt.control.compute.vm.state.RestorePoint;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.storage.backuppolicy.Attempt;
import dev.vt.control.storage.backuppolicy.RunStatus;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A backup of a VM, as stored in the view. It is running while it has neither a success nor a failure. */
record VmBackup(
        AggregateRow row,
        VmBackupEvent.Created created,
        VmBackupEvent.@Nullable Succeeded success,
        VmBackupEvent.@Nullable Failed failure,
        @Nullable Instant endedAt) {
    static final String ID_PREFIX = "vbk";

    enum Trigger {
        MANUAL,
        SCHEDULE
    }

    enum Status {
        RUNNING,
        SUCCEEDED,
        FAILED
    }

    @Ref("VmBackup")
    record Response(
            @JsonUnwrapped AggregateRow row,
            String vmId,

            @Doc("The name that the VM had when the backup started.")
            String vmName,

            Trigger trigger,
            Status status,

            @Doc("The backup contains every write that the VM had completed by this time.")
            Instant dataTime,

            @Nullable Instant endedAt,
            String nodeId,
            int runEpoch,
            String store,

            @Doc("The data disks that it contains in addition to the root disk.")
            List<String> diskNames,

            @Doc("Why it failed.") @Nullable String reasonCode,
            @Nullable String detail,

            @Doc("application: the root file system was consistent; crash: as after a power loss.") @Nullable
            String consistency,

            @Doc("The amount of data on the disks.") @Nullable
            Long sizeBytes,

            @Doc("How much the store grew.") @Nullable Long storedBytes,

            @Doc("How long the VM was paused for it, if it was.") @Nullable
            Long pauseMs) {}

    static VmBackup of(ResultSet row) throws SQLException {
        return new VmBackup(
                AggregateRow.of(row),
                JsonColumns.read(row, "created", VmBackupEvent.Created.class),
                JsonColumns.readNullable(row, "success", VmBackupEvent.Succeeded.class),
                JsonColumns.readNullable(row, "failure", VmBackupEvent.Failed.class),
                AggregateRow.nullableInstant(row, "ended_at"));
    }

    static AggregateKey key(String id) {
        return new AggregateKey("vm_backup", id);
    }

    static NewEvent encode(String id, VmBackupEvent event) {
        return VmBackupEvent.CODEC.encode(key(id), Owner.NONE, event);
    }

    String id() {
        return row.id();
    }

    String vmId() {
        return created.vmId();
    }

    /** The node copies the disks after this time, so it is a lower bound that does not depend on the node's clock. */
    Instant dataTime() {
        return row.createdAt();
    }

    Status status() {
        return success != null ? Status.SUCCEEDED : failure != null ? Status.FAILED : Status.RUNNING;
    }

    boolean isUsable() {
        return success != null && !row.deleted();
    }

    Attempt attempt() {
        RunStatus run = switch (status()) {
            case RUNNING -> RunStatus.RUNNING;
            case SUCCEEDED -> RunStatus.SUCCEEDED;
            case FAILED -> RunStatus.FAILED;
        };
        return new Attempt(id(), run, dataTime(), isUsable(), failure == null ? null : failure.reasonCode());
    }

    RestorePoint restorePoint() {
        return new RestorePoint(
                id(),
                dataTime(),
                created.repository(),
                Objects.requireNonNull(success).sha256(),
                created.arch(),
                created.disks());
    }

    Response response() {
        return new Response(
                row,
                vmId(),
                created.vmName(),
                created.trigger(),
                status(),
                dataTime(),
                endedAt,
                created.nodeId(),
                created.runEpoch(),
                created.store(),
                created.disks().stream().map(RestorePoint.SavedDisk::name).toList(),
                failure == null ? null : failure.reasonCode(),
                failure != null ? failure.detail() : success != null ? success.warning() : null,
                success == null ? null : success.consistency(),
                success == null ? null : success.sizeBytes(),
                success == null ? null : success.storedBytes(),
                success == null ? null : success.pauseMs());
    }

    Catalog.Backup catalogEntry() {
        Map<String, String> diskNames = created.disks().stream()
                .collect(Collectors.toMap(RestorePoint.SavedDisk::diskId, RestorePoint.SavedDisk::name));
        return Catalog.Backup.of(
                id(),
                dataTime(),
                created.store(),
                new Catalog.Snapshot(
                        created.repository(),
                        id(),
                        Objects.requireNonNull(success).sha256(),
                        diskNames));
    }
}
