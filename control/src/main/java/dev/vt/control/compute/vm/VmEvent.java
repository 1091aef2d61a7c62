package dev.vt.control.compute.vm;

import dev.vt.scheduler.view.Resources;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What happened to a VM (state.md §3). */
sealed interface VmEvent {
    record Created(VmDefinition vm) implements VmEvent {}

    /** What is null did not change. */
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

    /** @param graceSeconds only with stopped */
    record DesiredStateSet(VmDesired desired, @Nullable Integer graceSeconds) implements VmEvent {}

    /**
     * A start: nothing runs with a lower epoch any more (H1).
     *
     * @param reasonCode {@code start}, {@code reboot}; {@code copy}: the disk is made, and nothing runs yet; {@code migrate}: it is there now
     * @param leftNodeId that still has a disk of it, which it shall free; null: none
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

    /** @param runEpoch of the run that it is about; null: the server's own word */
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
     * The VM is busy from now on.
     *
     * @param note of a snapshot
     * @param timeoutSeconds until it has failed
     */
    record OperationStarted(VmOperation operation, @Nullable String note, int timeoutSeconds) implements VmEvent {}

    /**
     * @param reasonCode null: it succeeded
     * @param sizeBytes of the disk that was copied
     * @param consistency of what was copied: {@code application} or {@code crash}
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

    /** By a node that the VM has left, or never reached. */
    record DiskFreed(String nodeId) implements VmEvent {}

    record SnapshotDeleted(String snapshotId) implements VmEvent {}
}
