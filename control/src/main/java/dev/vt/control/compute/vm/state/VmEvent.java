package dev.vt.control.compute.vm.state;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import dev.vt.kernel.lease.Fencing;
import dev.vt.scheduler.view.Resources;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The events of a VM. */
public sealed interface VmEvent {
    EventCodec<VmEvent> CODEC = EventCodec.of(VmEvent.class, "vm");

    String DESIRED_STATE_SET = "vm.desired_state_set";
    String PLACED = "vm.placed";
    String STATUS_CHANGED = "vm.status_changed";
    String DELETED = "vm.deleted";
    String OPERATION_STARTED = "vm.operation_started";
    String OPERATION_ENDED = "vm.operation_ended";
    String DISK_FREED = "vm.disk_freed";
    String SNAPSHOT_DELETED = "vm.snapshot_deleted";
    String RESTORED = "vm.restored";
    String GUEST_SET = "vm.guest_set";

    /** The schemas of this event and the next are hand-written, because {@link Resources} cannot carry their constraints. */
    @EventType(value = "vm.created", handWrittenSchema = true)
    record Created(@JsonUnwrapped VmDefinition vm) implements VmEvent {}

    /** The definition changed. Null components are unchanged. */
    @EventType(value = "vm.updated", handWrittenSchema = true)
    record Updated(
            @JsonInclude(NON_EMPTY) @Nullable String name,
            @Nullable List<String> command,
            @Nullable Resources resources,
            @Nullable Map<String, String> labels,
            @JsonProperty("protected") @Nullable Boolean isProtected)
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
    @EventType(DESIRED_STATE_SET)
    record DesiredStateSet(
            @JsonProperty("desired_state") VmDesired desired,
            @Range(min = 1, max = 3600) @Nullable Integer graceSeconds)
            implements VmEvent {}

    /**
     * The VM was assigned to a node. Runs with a lower epoch are fenced.
     *
     * @param reasonCode {@code start}; {@code reboot}; {@code copy}: the disk is being copied and nothing runs yet;
     *     {@code migrate}: the VM has moved to this node; {@code restore}: the node is restoring its disks
     * @param leftNodeId the previous node, which must free its copy of the disk; null if there is none
     */
    @EventType(PLACED)
    record Placed(
            @JsonUnwrapped VmLocation place,
            @Range(min = 1) int runEpoch,

            @OneOf({"start", "reboot", "copy", "migrate", "restore"})
            String reasonCode,

            @JsonInclude(NON_EMPTY) @Ref("id") @Text(min = 4, max = 64) @Nullable
            String leftNodeId)
            implements VmEvent {
        Placed(VmLocation place, int runEpoch, String reasonCode) {
            this(place, runEpoch, reasonCode, null);
        }
    }

    /**
     * The status changed.
     *
     * @param runEpoch the run that the node reported on; null if the server set the status
     */
    @EventType(STATUS_CHANGED)
    record StatusChanged(
            @OneOf({"scheduling", "starting", "running", "paused", "stopping", "stopped", "error", "deleted"})
            VmStatus status,

            @Range(min = 1) @Nullable Integer runEpoch,

            @JsonInclude(NON_EMPTY) @Text(max = 64) @Nullable
            String reasonCode,

            @JsonInclude(NON_EMPTY) @Text(max = 512) @Nullable
            String detail,

            @Nullable Integer exitCode)
            implements VmEvent {
        public static StatusChanged own(VmStatus status, @Nullable String reasonCode, @Nullable String detail) {
            return new StatusChanged(status, null, reasonCode, detail, null);
        }
    }

    /** Replaces the placement settings. */
    @EventType("vm.placement_set")
    record PlacementSet(@JsonUnwrapped VmPlacementSettings settings) implements VmEvent {}

    @EventType(DELETED)
    record Deleted() implements VmEvent {}

    /**
     * A disk operation started; the VM is busy until it ends.
     *
     * @param note the note of a snapshot
     * @param timeoutSeconds the time after which the operation fails
     */
    @EventType(OPERATION_STARTED)
    record OperationStarted(
            @JsonUnwrapped VmOperation operation,

            @JsonInclude(NON_EMPTY) @Text(max = 256) @Nullable
            String note,

            @Range(min = 1) int timeoutSeconds)
            implements VmEvent {}

    /**
     * A disk operation succeeded or failed.
     *
     * @param reasonCode null on success
     * @param sizeBytes the size of the copied disk
     * @param consistency the consistency of the copy: {@code application} or {@code crash}
     */
    @EventType(OPERATION_ENDED)
    record OperationEnded(
            @Ref("id") @Text(min = 4, max = 64) String operationId,

            @JsonInclude(NON_EMPTY) @Text(max = 64) @Nullable
            String reasonCode,

            @JsonInclude(NON_EMPTY) @Text(max = 512) @Nullable
            String detail,

            @OmitEmpty @Range(min = 1) long sizeBytes,

            @JsonInclude(NON_EMPTY) @OneOf({"application", "crash"}) @Nullable
            String consistency)
            implements VmEvent {
        public static OperationEnded failed(String operationId, String reasonCode, @Nullable String detail) {
            return new OperationEnded(operationId, reasonCode, detail, 0, null);
        }

        public boolean succeeded() {
            return reasonCode == null;
        }
    }

    /** A node freed its copy of the disk after a completed or failed migration. */
    @EventType(DISK_FREED)
    record DiskFreed(@Ref("id") @Text(min = 4, max = 64) String nodeId) implements VmEvent {}

    /**
     * The VM's disks were replaced with those of a backup.
     *
     * @param moved whether the VM is on another node than before, without its snapshots
     */
    @EventType(RESTORED)
    record Restored(@Ref("id") @Text(min = 4, max = 64) String backupId, Instant dataTime, boolean moved)
            implements VmEvent {}

    /** @param schedule null if scheduled backups were turned off */
    @EventType("vm.backup_schedule_set")
    record BackupScheduleSet(@Nullable BackupSchedule schedule) implements VmEvent {}

    /** @param fencing null if high availability was turned off */
    @EventType("vm.ha_set")
    record HaSet(@Nullable Fencing fencing) implements VmEvent {}

    /** Nested virtualization was turned on or off, from the VM's next start. */
    @EventType("vm.nested_virtualization_set")
    record NestedSet(boolean enabled) implements VmEvent {}

    /** Replaces the user data and the ISO. It holds only the id of the user data. */
    @EventType(GUEST_SET)
    record GuestSet(@JsonUnwrapped VmGuest guest) implements VmEvent {}

    @EventType(SNAPSHOT_DELETED)
    record SnapshotDeleted(
            @Ref("id") @Text(min = 4, max = 64) String snapshotId) implements VmEvent {}
}
