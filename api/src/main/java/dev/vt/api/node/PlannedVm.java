package dev.vt.api.node;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.api.node.VmBackupJob.Source;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A standalone VM in the plan of the node that has its disk.
 *
 * @param vmId {@code vm_…}
 * @param runEpoch the number of its latest start, 1 or more. A node refuses an epoch lower than one it has seen, and
 *     never restarts a VM that has exited under the same epoch
 * @param generation the VM's aggregate sequence at the last change of desired state; a higher one replaces a lower one
 * @param desiredState the state that the node should bring it to
 * @param diskMade whether the node has ever had its disk; if so, a missing disk is reported, never created again
 * @param stopGraceS seconds between the stop signal and the kill
 * @param snapshots the disk snapshots to retain; the node deletes all others
 * @param operation a disk operation to run once. It stays in the plan until the server has received its result;
 *     removing it earlier cancels it
 * @param spec the workload of this run. Org, app, environment and release are empty, and the process type is the VM's
 *     name. Absent for a template and for a VM that is to be deleted
 * @param backup a backup to take. It yields to every change of the desired state
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record PlannedVm(
        String vmId,
        int runEpoch,
        long generation,
        DesiredState desiredState,
        boolean diskMade,
        int stopGraceS,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> snapshots,
        @Nullable Operation operation,
        @Nullable WorkloadSpec spec,
        @Nullable VmBackupJob backup) {
    /** The capability of an agent that sends and receives the snapshots of a migrating VM. */
    public static final String SNAPSHOT_MIGRATION = "snapshot_migration";

    /** Plans of older servers have no snapshots. */
    @SuppressWarnings("NullAway")
    public PlannedVm {
        snapshots = snapshots == null ? List.of() : List.copyOf(snapshots);
    }

    /** Returns the attached disks, sorted by slot. */
    public List<DataDisk> dataDisks() {
        return spec == null ? List.of() : spec.resources().disks();
    }

    /** Creates a VM without a backup to take. */
    public PlannedVm(
            String vmId,
            int runEpoch,
            long generation,
            DesiredState desiredState,
            boolean diskMade,
            int stopGraceS,
            List<String> snapshots,
            @Nullable Operation operation,
            @Nullable WorkloadSpec spec) {
        this(vmId, runEpoch, generation, desiredState, diskMade, stopGraceS, snapshots, operation, spec, null);
    }

    public PlannedVm withBackup(@Nullable VmBackupJob job) {
        return new PlannedVm(
                vmId, runEpoch, generation, desiredState, diskMade, stopGraceS, snapshots, operation, spec, job);
    }

    /**
     * A one-time operation on a VM's disk, reported by a {@code JobStatus} with its id. It is atomic: it leaves a
     * complete result or none.
     *
     * @param snapshotId the snapshot to create, revert to or clone; a clone without one copies the current disk
     * @param sourceId the template from which the VM's disk is created
     * @param targetId the VM or template that receives a copy of this VM's disk
     * @param targetDisks the disks of that VM; each receives a copy of this VM's data disk in the same slot
     * @param backup the backup to restore
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Operation(
            String operationId,
            Kind kind,
            @Nullable String snapshotId,
            @Nullable String sourceId,
            @Nullable String targetId,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<DataDisk> targetDisks,
            @Nullable Source backup) {
        /** Plans of older servers have no data disks. */
        @SuppressWarnings("NullAway")
        public Operation {
            targetDisks = targetDisks == null ? List.of() : List.copyOf(targetDisks);
        }

        /** Without a backup to restore. */
        public Operation(
                String operationId,
                Kind kind,
                @Nullable String snapshotId,
                @Nullable String sourceId,
                @Nullable String targetId,
                List<DataDisk> targetDisks) {
            this(operationId, kind, snapshotId, sourceId, targetId, targetDisks, null);
        }

        /** Without target disks. */
        public Operation(
                String operationId,
                Kind kind,
                @Nullable String snapshotId,
                @Nullable String sourceId,
                @Nullable String targetId) {
            this(operationId, kind, snapshotId, sourceId, targetId, List.of());
        }

        /** The type of operation. */
        public enum Kind {
            @JsonProperty("snapshot")
            SNAPSHOT,
            @JsonProperty("revert")
            REVERT,
            @JsonProperty("clone")
            CLONE,
            @JsonProperty("create")
            CREATE,
            /** Sends the disk to another node and keeps the local copy. */
            @JsonProperty("send")
            SEND,
            /** Receives the disk, replacing any local disk of the VM. */
            @JsonProperty("receive")
            RECEIVE,
            /** Replaces the disks with those of a backup, once all of them have been read and verified. */
            @JsonProperty("restore")
            RESTORE
        }
    }

    /** The desired state of a VM. */
    public enum DesiredState {
        @JsonProperty("running")
        RUNNING,
        @JsonProperty("paused")
        PAUSED,
        /** The disk is retained. */
        @JsonProperty("stopped")
        STOPPED,
        /** The disk is deleted. No other state deletes it. */
        @JsonProperty("deleted")
        DELETED
    }
}
