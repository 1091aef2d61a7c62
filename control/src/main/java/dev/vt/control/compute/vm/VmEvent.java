package dev.vt.control.compute.vm;

import dev.vt.scheduler.view.Resources;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The events of a VM. */
sealed interface VmEvent {
    record Created(VmDefinition vm) implements VmEvent {}

    /** The definition changed. Null components are unchanged. */
    record Updated(
            @Nullable String name,
            @Nullable List<String> command,
            @Nullable Resources resources,
            @Nullable Map<String, String> labels,
            @Nullable Boolean isProtected)
            implements VmEvent {
        public Updated {
            command = command == null ? null : List.copyOf(command);
            labels = labels == null ? null : Map.copyOf(labels);
        }
    }

    /**
     * The desired state changed.
     *
     * @param graceSeconds set only for stopped
     */
    record DesiredStateSet(VmDesired desired, @Nullable Integer graceSeconds) implements VmEvent {}

    /**
     * The VM was assigned to a node. Runs with a lower epoch are fenced.
     *
     * @param reasonCode {@code start}; {@code reboot}; {@code copy}: the disk is being copied and nothing runs yet;
     *     {@code migrate}: the VM has moved to this node
     * @param leftNodeId the previous node, which must free its copy of the disk; null if there is none
     */
    record Placed(
            VmPlace place,
            int runEpoch,
            String reasonCode,
            @Nullable String leftNodeId) implements VmEvent {
        Placed(VmPlace place, int runEpoch, String reasonCode) {
            this(place, runEpoch, reasonCode, null);
        }
    }

    /**
     * The status changed.
     *
     * @param runEpoch the run that the node reported on; null if the server set the status
     */
    record StatusChanged(
            VmStatus status,
            @Nullable Integer runEpoch,
            @Nullable String reasonCode,
            @Nullable String detail,
            @Nullable Integer exitCode)
            implements VmEvent {
        static StatusChanged own(VmStatus status, @Nullable String reasonCode, @Nullable String detail) {
            return new StatusChanged(status, null, reasonCode, detail, null);
        }
    }

    record Deleted() implements VmEvent {}

    /**
     * A disk operation started; the VM is busy until it ends.
     *
     * @param note the note of a snapshot
     * @param timeoutSeconds the time after which the operation fails
     */
    record OperationStarted(VmOperation operation, @Nullable String note, int timeoutSeconds) implements VmEvent {}

    /**
     * A disk operation succeeded or failed.
     *
     * @param reasonCode null on success
     * @param sizeBytes the size of the copied disk
     * @param consistency the consistency of the copy: {@code application} or {@code crash}
     */
    record OperationEnded(
            String operationId,
            @Nullable String reasonCode,
            @Nullable String detail,
            long sizeBytes,
            @Nullable String consistency)
            implements VmEvent {
        static OperationEnded failed(String operationId, String reasonCode, @Nullable String detail) {
            return new OperationEnded(operationId, reasonCode, detail, 0, null);
        }

        boolean succeeded() {
            return reasonCode == null;
        }
    }

    /** A node freed its copy of the disk after a completed or failed migration. */
    record DiskFreed(String nodeId) implements VmEvent {}

    record SnapshotDeleted(String snapshotId) implements VmEvent {}
}
