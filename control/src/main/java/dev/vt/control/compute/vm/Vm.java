package dev.vt.control.compute.vm;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.api.node.GuestSetup;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.control.compute.vm.state.BackupSchedule;
import dev.vt.control.compute.vm.state.VmCommand;
import dev.vt.control.compute.vm.state.VmDecider;
import dev.vt.control.compute.vm.state.VmDefinition;
import dev.vt.control.compute.vm.state.VmDesired;
import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.compute.vm.state.VmGuest;
import dev.vt.control.compute.vm.state.VmImage;
import dev.vt.control.compute.vm.state.VmLocation;
import dev.vt.control.compute.vm.state.VmOperation;
import dev.vt.control.compute.vm.state.VmPlacementSettings;
import dev.vt.control.compute.vm.state.VmRestore;
import dev.vt.control.compute.vm.state.VmState;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.compute.vmdisk.Disk;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.Json;
import dev.vt.kernel.lease.Fencing;
import dev.vt.scheduler.view.Resources;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A standalone VM or template, as stored in the view.
 *
 * @param runEpoch the epoch of its latest start; 0 if it was never started
 * @param place null if it was never started
 * @param diskExists whether its disk exists: the VM has run, or its disk was copied from another
 * @param generation the version of the desired state; node reports do not change it
 * @param operation the disk operation in progress, if any
 * @param haFencing how its node must be fenced before it restarts elsewhere; null if it is not highly available
 * @param backupSchedule null if it is backed up only on request
 * @param nested whether its guest may run VMs; copies of the VM do not inherit it
 * @param restoredFrom null if it was never restored from a backup
 */
public record Vm(
        AggregateRow row,
        VmDefinition definition,
        VmPlacementSettings placement,
        VmDesired desired,
        int stopGraceSeconds,
        VmStatus status,
        @Nullable String reasonCode,
        @Nullable String detail,
        @Nullable Integer exitCode,
        Instant statusSince,
        int runEpoch,
        @Nullable VmLocation place,
        boolean diskExists,
        int generation,
        @Nullable VmOperation operation,
        @Nullable Fencing haFencing,
        @Nullable BackupSchedule backupSchedule,
        boolean nested,
        VmGuest guest,
        @Nullable RestoredFrom restoredFrom) {
    /** The backup of a VM's latest restore. */
    public record RestoredFrom(String backupId, Instant dataTime, Instant restoredAt) {}

    public static Vm of(ResultSet row) throws SQLException {
        String nodeId = row.getString("node_id");
        String operation = row.getString("operation");
        return new Vm(
                AggregateRow.of(row),
                new VmDefinition(
                        row.getString("name"),
                        RecordJson.read(Json.parse(row.getString("image")), VmImage.class),
                        Json.parse(row.getString("command"))
                                .valueStream()
                                .map(JsonNode::asText)
                                .toList(),
                        row.getString("wanted_driver"),
                        new Resources(
                                row.getLong("cpu_millis"), row.getLong("memory_bytes"), row.getLong("disk_bytes")),
                        Json.parse(row.getString("labels"))
                                .propertyStream()
                                .collect(Collectors.toMap(
                                        Map.Entry::getKey,
                                        label -> label.getValue().asText())),
                        row.getBoolean("protected"),
                        row.getString("source_id"),
                        row.getBoolean("template")),
                JsonColumns.read(row, "placement", VmPlacementSettings.class),
                VmDesired.of(row.getString("desired_state")),
                row.getInt("stop_grace_seconds"),
                VmStatus.of(row.getString("status")).orElseThrow(),
                row.getString("reason_code"),
                row.getString("detail"),
                row.getObject("exit_code", Integer.class),
                AggregateRow.instant(row, "status_since"),
                row.getInt("run_epoch"),
                nodeId == null
                        ? null
                        : new VmLocation(
                                nodeId,
                                row.getString("driver"),
                                row.getString("overlay_ipv6"),
                                row.getLong("overhead_bytes")),
                row.getBoolean("disk_made"),
                row.getInt("generation"),
                operation == null ? null : RecordJson.read(Json.parse(operation), VmOperation.class),
                row.getString("ha_fencing") == null ? null : JsonColumns.constant(row, "ha_fencing", Fencing.class),
                JsonColumns.readNullable(row, "backup_schedule", BackupSchedule.class),
                row.getBoolean("nested"),
                JsonColumns.read(row, "guest", VmGuest.class),
                JsonColumns.readNullable(row, "restored_from", RestoredFrom.class));
    }

    public String id() {
        return row.id();
    }

    public String name() {
        return definition.name();
    }

    /**
     * Returns the node on which the VM must start, or null if any will do. Before the first start, that is the node of a data disk
     * that has data, else the node that the user chose for the VM, else the one chosen for a data disk.
     */
    public @Nullable String homeNodeId(List<Disk> disks) {
        if (place != null) {
            return place.nodeId();
        }
        return disks.stream()
                .filter(disk -> disk.hasData() || disk.lost())
                .map(Disk::nodeId)
                .findFirst()
                .or(() -> Optional.ofNullable(placement().nodeId()))
                .or(() -> disks.stream().filter(Disk::pinned).map(Disk::nodeId).findFirst())
                .orElse(null);
    }

    /** Returns the driver that must run it; null for any. */
    public @Nullable String requiredDriver() {
        if (place != null) {
            return place.driver();
        }
        // qemu is the only real driver that supports nested virtualization.
        return definition.driver() == null && nested ? "qemu" : definition.driver();
    }

    /** Returns the driver capabilities that it requires. */
    public List<String> capabilities() {
        List<String> required = new ArrayList<>(definition.image().capabilities());
        if (nested) {
            required.add(WorkloadSpec.Boot.NESTED_CAPABILITY);
        }
        if (!guest.equals(VmGuest.NONE)) {
            required.add(GuestSetup.CAPABILITY);
        }
        return required.stream().distinct().toList();
    }

    public AggregateKey key() {
        return key(row.id());
    }

    /** Returns the parameters of the restore in progress; null if there is none. */
    public @Nullable VmRestore restore() {
        return operation == null ? null : operation.restore();
    }

    /** Returns false only if the VM has been stopped and untouched since that time. */
    public boolean mayHaveChangedSince(Instant time) {
        return status != VmStatus.STOPPED || !row.updatedAt().isBefore(time);
    }

    /** Whether it has a disk on a node, and the user wants it running or paused. */
    public boolean isMeantToRun() {
        return place != null
                && desired != VmDesired.STOPPED
                && !VmDecider.NODE_DELETED.equals(reasonCode)
                && switch (status) {
                    case SCHEDULING, STARTING, RUNNING, PAUSED, ERROR -> true;
                    case CREATING, STOPPED, STOPPING, DELETING, DELETED -> false;
                };
    }

    public static AggregateKey key(String id) {
        return new AggregateKey("vm", id);
    }

    public static NewEvent encode(String id, VmEvent event) {
        return VmEvent.CODEC.encode(key(id), Owner.NONE, event);
    }

    public VmState state() {
        return switch (status) {
            case DELETED -> new VmState.Gone();
            case DELETING -> place == null ? new VmState.Gone() : new VmState.Deleting(definition, runEpoch, place);
            case CREATING, STOPPED, SCHEDULING, STARTING, RUNNING, PAUSED, STOPPING, ERROR ->
                new VmState.Live(definition, desired, stopGraceSeconds, status, reasonCode, runEpoch, place, operation);
        };
    }

    /**
     * Adds the command's events to the draft and returns the resulting state. If the command is refused, returns the
     * state unchanged.
     */
    public static VmState decide(Draft draft, String id, VmState before, VmCommand command) {
        VmState[] after = {before};
        draft.decided(VmDecider.decide(before, command), event -> {
            after[0] = VmDecider.evolve(after[0], event);
            return encode(id, event);
        });
        return after[0];
    }

    /** VMs and templates have separate name spaces. */
    static String nameScope(boolean template) {
        return template ? "vm_template_name" : "vm_name";
    }

    Precondition releaseName() {
        return new Precondition.Release(nameScope(definition.isTemplate()), name(), key());
    }
}
