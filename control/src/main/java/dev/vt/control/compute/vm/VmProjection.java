package dev.vt.control.compute.vm;

import dev.vt.control.compute.vm.state.VmDecider;
import dev.vt.control.compute.vm.state.VmDefinition;
import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.compute.vm.state.VmGuest;
import dev.vt.control.compute.vm.state.VmLocation;
import dev.vt.control.compute.vm.state.VmPlacementSettings;
import dev.vt.control.compute.vm.state.VmState;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.Projection.ViewTable;
import dev.vt.eventlog.StoredEvent;
import dev.vt.kernel.CanonicalJson;
import dev.vt.kernel.Json;
import dev.vt.kernel.lease.Fencing;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the core view {@code vms} from {@code vm.*} events, using {@link VmDecider#evolve} for the state changes.
 */
public final class VmProjection implements Projection {
    private static final AggregateTable VMS = AggregateTable.of(
                    "vms",
                    "name text COLLATE \"C\" NOT NULL",
                    "image text COLLATE \"C\" NOT NULL",
                    "command text COLLATE \"C\" NOT NULL",
                    "wanted_driver text COLLATE \"C\"",
                    "cpu_millis bigint NOT NULL",
                    "memory_bytes bigint NOT NULL",
                    "disk_bytes bigint NOT NULL",
                    "labels text COLLATE \"C\" NOT NULL",
                    "protected boolean NOT NULL",
                    "placement text COLLATE \"C\" NOT NULL",
                    "desired_state text COLLATE \"C\" NOT NULL",
                    "stop_grace_seconds integer NOT NULL",
                    "status text COLLATE \"C\" NOT NULL",
                    "reason_code text COLLATE \"C\"",
                    "detail text COLLATE \"C\"",
                    "exit_code integer",
                    "status_since timestamptz NOT NULL",
                    "run_epoch integer NOT NULL",
                    "node_id text COLLATE \"C\"",
                    "driver text COLLATE \"C\"",
                    "overlay_ipv6 text COLLATE \"C\"",
                    "overhead_bytes bigint NOT NULL",
                    "disk_made boolean NOT NULL",
                    "generation integer NOT NULL",
                    "source_id text COLLATE \"C\"",
                    "template boolean NOT NULL",
                    "backup_schedule text COLLATE \"C\"",
                    "ha_fencing text COLLATE \"C\"",
                    "nested boolean NOT NULL",
                    "guest text COLLATE \"C\" NOT NULL",
                    "restored_from text COLLATE \"C\"",
                    "operation text COLLATE \"C\"")
            .indexedBy("name")
            .indexedBy("status")
            .indexedBy("node_id");

    @Override
    public String name() {
        return "vms";
    }

    @Override
    public int codeVersion() {
        return 7;
    }

    @Override
    public List<String> ddl() {
        return VMS.ddl();
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(VMS.view());
    }

    @Override
    public boolean handles(String eventType) {
        return eventType.startsWith("vm.");
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        VmEvent happened = VmEvent.CODEC.parse(event);
        if (happened instanceof VmEvent.Created) {
            Map<String, @Nullable Object> row = columns(VmDecider.evolve(new VmState.Absent(), happened));
            row.put("status_since", event.occurredAt());
            row.put("overhead_bytes", 0L);
            row.put("placement", JsonColumns.text(VmPlacementSettings.NONE));
            row.put("disk_made", false);
            row.put("nested", false);
            row.put("guest", JsonColumns.text(VmGuest.NONE));
            row.put("generation", event.aggregateSeq());
            VMS.insert(tx, event, row);
            return;
        }
        Vm before = Vms.find(tx, event.aggregate().id()).orElseThrow();
        VmState after = VmDecider.evolve(before.state(), happened);
        Map<String, @Nullable Object> row = columns(after);
        if (!before.status().word().equals(row.get("status"))) {
            row.put("status_since", event.occurredAt());
            row.put("detail", null);
            row.put("exit_code", null);
        }
        switch (happened) {
            case VmEvent.StatusChanged changed -> {
                row.put("detail", changed.detail());
                row.put("exit_code", changed.exitCode());
                row.put("reason_code", changed.reasonCode());
                if (changed.status() == VmStatus.RUNNING || before.status() == VmStatus.CREATING) {
                    row.put("disk_made", true);
                }
            }
            case VmEvent.Deleted() -> {
                row.put("deleted_at", event.occurredAt());
                row.put("generation", event.aggregateSeq());
            }
            case VmEvent.Created created -> {}
            case VmEvent.Updated updated -> row.put("generation", event.aggregateSeq());
            case VmEvent.DesiredStateSet set -> row.put("generation", event.aggregateSeq());
            case VmEvent.PlacementSet set -> row.put("placement", JsonColumns.text(set.settings()));
            case VmEvent.Placed placed -> {
                row.put("generation", event.aggregateSeq());
                row.put("placement", JsonColumns.text(before.placement().lasting()));
            }
            case VmEvent.OperationStarted started -> row.put("generation", event.aggregateSeq());
            case VmEvent.OperationEnded ended -> row.put("generation", event.aggregateSeq());
            case VmEvent.DiskFreed freed -> {}
            case VmEvent.BackupScheduleSet set -> row.put("backup_schedule", JsonColumns.text(set.schedule()));
            case VmEvent.HaSet(Fencing fencing) -> row.put("ha_fencing", fencing == null ? null : fencing.word());
            case VmEvent.NestedSet(boolean enabled) -> {
                row.put("nested", enabled);
                row.put("generation", event.aggregateSeq());
            }
            case VmEvent.GuestSet(VmGuest guest) -> {
                row.put("guest", JsonColumns.text(guest));
                row.put("generation", event.aggregateSeq());
            }
            case VmEvent.Restored restored -> {
                Vm.RestoredFrom from =
                        new Vm.RestoredFrom(restored.backupId(), restored.dataTime(), event.occurredAt());
                row.put("restored_from", JsonColumns.text(from));
                row.put("disk_made", true);
                row.put("generation", event.aggregateSeq());
            }
            case VmEvent.SnapshotDeleted deleted -> row.put("generation", event.aggregateSeq());
        }
        VMS.update(tx, event, row);
    }

    private static Map<String, @Nullable Object> columns(VmState state) {
        Map<String, @Nullable Object> row = new TreeMap<>();
        switch (state) {
            case VmState.Absent() -> throw new IllegalStateException("event for a VM that was never created");
            case VmState.Live live -> {
                define(row, live.vm());
                row.put("desired_state", live.desired().word());
                row.put("stop_grace_seconds", live.stopGraceSeconds());
                row.put("status", live.status().word());
                row.put("reason_code", live.reasonCode());
                row.put("run_epoch", live.runEpoch());
                row.put(
                        "operation",
                        live.operation() == null ? null : CanonicalJson.text(RecordJson.write(live.operation())));
                if (live.place() != null) {
                    place(row, live.place());
                }
            }
            case VmState.Deleting deleting -> {
                row.put("status", VmStatus.DELETING.word());
                row.put("reason_code", null);
            }
            case VmState.Gone() -> {
                row.put("status", VmStatus.DELETED.word());
                row.put("reason_code", null);
            }
        }
        return row;
    }

    private static void define(Map<String, @Nullable Object> row, VmDefinition vm) {
        row.put("name", vm.name());
        row.put("image", CanonicalJson.text(RecordJson.write(vm.image())));
        row.put("command", CanonicalJson.text(Json.toTree(vm.command())));
        row.put("wanted_driver", vm.driver());
        row.put("cpu_millis", vm.resources().cpuMillis());
        row.put("memory_bytes", vm.resources().memoryBytes());
        row.put("disk_bytes", vm.resources().diskBytes());
        row.put("labels", CanonicalJson.text(Json.toTree(vm.labels())));
        row.put("protected", vm.isProtected());
        row.put("source_id", vm.sourceId());
        row.put("template", vm.isTemplate());
    }

    private static void place(Map<String, @Nullable Object> row, VmLocation place) {
        row.put("node_id", place.nodeId());
        row.put("driver", place.driver());
        row.put("overlay_ipv6", place.overlayIpv6());
        row.put("overhead_bytes", place.overheadBytes());
    }
}
