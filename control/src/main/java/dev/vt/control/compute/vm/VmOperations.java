package dev.vt.control.compute.vm;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.compute.vm.state.VmCommand;
import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.compute.vm.state.VmLocation;
import dev.vt.control.compute.vm.state.VmState;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.compute.vmdisk.DiskEvent;
import dev.vt.control.compute.vmdisk.Disks;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Precondition;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Queries the disk operations and snapshots of VMs, and ends operations. Thread-safe. */
public final class VmOperations {
    private final StateReader state;

    public VmOperations(StateReader state) {
        this.state = state;
    }

    /** An operation as the API shows it. */
    public record View(
            AggregateRow row,
            String vmId,
            String kind,
            String status,
            @Nullable String reasonCode,
            @Nullable String detail,
            @Nullable String snapshotId,
            @Nullable String sourceId,
            @Nullable String targetId,
            @Nullable String nodeId,
            Instant deadline) {
        public static View of(ResultSet row) throws SQLException {
            return new View(
                    AggregateRow.of(row),
                    row.getString("vm_id"),
                    row.getString("kind"),
                    row.getString("status"),
                    row.getString("reason_code"),
                    row.getString("detail"),
                    row.getString("snapshot_id"),
                    row.getString("source_id"),
                    row.getString("target_id"),
                    row.getString("node_id"),
                    AggregateRow.instant(row, "deadline"));
        }

        View because(@Nullable String reason, @Nullable String text) {
            return new View(row, vmId, kind, status, reason, text, snapshotId, sourceId, targetId, nodeId, deadline);
        }

        public ObjectNode json() {
            return row.json()
                    .put("vm_id", vmId)
                    .put("kind", kind)
                    .put("status", status)
                    .put("reason_code", reasonCode)
                    .put("detail", detail)
                    .put("snapshot_id", snapshotId)
                    .put("source_id", sourceId)
                    .put("target_id", targetId)
                    .put("node_id", nodeId)
                    .put("deadline", deadline.toString());
        }
    }

    public Optional<View> find(String operationId) {
        return state.read(handle -> handle.createQuery("SELECT * FROM operations WHERE id = :id")
                .bind("id", operationId)
                .map((row, context) -> View.of(row))
                .findOne());
    }

    /** Adds to a running operation the reason why its VM finds no node, if that is what it waits for. */
    public View withObstacle(View operation) {
        return busyWith(operation.row().id()).stream()
                .filter(vm -> vm.status() == VmStatus.SCHEDULING && vm.detail() != null)
                .findFirst()
                .map(vm -> operation.because(vm.reasonCode(), vm.detail()))
                .orElse(operation);
    }

    /** Returns the VMs that a running operation involves, the source VM first. */
    List<Vm> busyWith(String operationId) {
        return state.read(handle -> handle.createQuery("""
            SELECT vms.* FROM vms JOIN operations ON vms.id IN (operations.vm_id, operations.target_id)
            WHERE operations.id = :id AND operations.status = 'running'
            ORDER BY vms.id <> operations.vm_id\
            """)
                .bind("id", operationId)
                .map((row, context) -> Vm.of(row))
                .list());
    }

    /** Ends the operation on each VM that it involves. A VM whose creation failed is deleted, and so are its data disks. */
    public void end(Draft draft, VmEvent.OperationEnded how) {
        busyWith(how.operationId()).forEach(vm -> end(draft, vm, how));
    }

    /** Ends the operation on each VM that it involves, except the given one. */
    void endOnOthers(Draft draft, Vm except, VmEvent.OperationEnded how) {
        busyWith(how.operationId()).stream()
                .filter(vm -> !vm.id().equals(except.id()))
                .forEach(vm -> end(draft, vm, how));
    }

    private void end(Draft draft, Vm vm, VmEvent.OperationEnded how) {
        draft.expect(vm.key(), vm.row().resourceVersion());
        VmState after = Vm.decide(draft, vm.id(), vm.state(), new VmCommand.End(how));
        if (vm.restore() != null && isOnDeletedNode(after)) {
            // The restore failed, and the VM has no disk to go back to.
            after = Vm.decide(draft, vm.id(), after, new VmCommand.Lose());
        }
        if (!(after instanceof VmState.Live)) {
            draft.require(after instanceof VmState.Gone ? new Precondition.ReleaseAll(vm.key()) : vm.releaseName());
            state.read(handle -> Disks.attached(handle, vm.id()))
                    .forEach(disk -> Disks.append(draft, disk, new DiskEvent.Deleted()));
        }
    }

    private boolean isOnDeletedNode(VmState vm) {
        VmLocation place = vm instanceof VmState.Live live
                ? live.place()
                : vm instanceof VmState.Deleting deleting ? deleting.place() : null;
        return place != null
                && state.read(handle -> Nodes.find(handle, place.nodeId()))
                        .map(Node::deleted)
                        .orElse(true);
    }

    /** Returns the running operations that are past their deadline. */
    List<String> overdue(Instant now) {
        return state.read(handle -> handle.createQuery(
                        "SELECT id FROM operations WHERE status = 'running' AND deadline < :now ORDER BY id LIMIT 100")
                .bind("now", now.atOffset(ZoneOffset.UTC))
                .mapTo(String.class)
                .list());
    }

    public List<View> running() {
        return state.read(handle -> handle.createQuery("SELECT * FROM operations WHERE status = 'running' ORDER BY id")
                .map((row, context) -> View.of(row))
                .list());
    }

    /** Returns the newest operation of each VM and kind, if it failed after this time and was not cancelled. */
    public List<View> lastFailedSince(Instant time) {
        return state.read(handle -> handle.createQuery("""
                SELECT * FROM (SELECT DISTINCT ON (vm_id, kind) * FROM operations WHERE updated_at > :time
                               ORDER BY vm_id, kind, last_event_id DESC) AS newest
                WHERE status = 'failed' AND reason_code IS DISTINCT FROM 'cancelled'""")
                .bind("time", time.atOffset(ZoneOffset.UTC))
                .map((row, context) -> View.of(row))
                .list());
    }

    /** Returns the newest operation of a VM, if it failed after this time and was not cancelled. */
    static Optional<View> lastFailed(Handle handle, String vmId, Instant since) {
        return handle.createQuery("""
            SELECT * FROM (SELECT * FROM operations WHERE vm_id = :vm ORDER BY last_event_id DESC LIMIT 1) AS newest
            WHERE status = 'failed' AND reason_code IS DISTINCT FROM 'cancelled' AND updated_at > :time""")
                .bind("vm", vmId)
                .bind("time", since.atOffset(ZoneOffset.UTC))
                .map((row, context) -> View.of(row))
                .findOne();
    }

    /** Returns the running migrations. */
    public List<View> migrations() {
        return state.read(handle -> handle.createQuery(
                        "SELECT * FROM operations WHERE status = 'running' AND kind = 'migrate' ORDER BY id")
                .map((row, context) -> View.of(row))
                .list());
    }

    /** Returns the ten latest migrations of each VM, the newest first. */
    public Map<String, List<MovableVm.Migration>> latestMigrations() {
        Map<String, List<MovableVm.Migration>> byVm = new HashMap<>();
        List<View> latest = state.read(handle ->
                handle.createQuery("""
                        SELECT * FROM (SELECT *, row_number() OVER (PARTITION BY vm_id ORDER BY last_event_id DESC) AS age
                                       FROM operations WHERE kind = 'migrate') AS migrations
                        WHERE age <= 10 ORDER BY age""").map((row, context) -> View.of(row)).list());
        for (View each : latest) {
            byVm.computeIfAbsent(each.vmId(), id -> new ArrayList<>())
                    .add(new MovableVm.Migration(
                            each.row().id(),
                            Objects.requireNonNull(each.nodeId()),
                            each.row().updatedAt(),
                            each.status().equals(VmOperationProjection.FAILED)));
        }
        return byVm;
    }

    public Set<String> vmsWithSnapshots() {
        return state.read(handle -> handle.createQuery(
                        "SELECT vm_id FROM vm_snapshots WHERE status = 'succeeded' AND deleted_at IS NULL")
                .mapTo(String.class)
                .set());
    }

    /** Returns the source and target nodes of a migration; empty if it has ended. */
    public List<String> parties(String operationId) {
        return busyWith(operationId).stream()
                .flatMap(vm -> vm.place() == null
                                || vm.operation() == null
                                || vm.operation().nodeId() == null
                        ? Stream.empty()
                        : Stream.of(vm.place().nodeId(), vm.operation().nodeId()))
                .toList();
    }

    /** Whether the node is the source or target of this running migration. */
    public boolean isParty(String nodeId, String operationId) {
        return parties(operationId).contains(nodeId);
    }

    /**
     * Returns the state of a disk copy on a node other than the VM's own: true if it is being received, false if the
     * node must free it, empty if there is none.
     */
    public Optional<Boolean> isIncoming(String vmId, String nodeId) {
        return state.read(handle -> handle.createQuery(
                        "SELECT incoming FROM vm_disks_elsewhere WHERE vm_id = :vm AND node_id = :node")
                .bind("vm", vmId)
                .bind("node", nodeId)
                .mapTo(Boolean.class)
                .findOne());
    }

    /**
     * Returns the VMs of other nodes that have a disk copy on this node, each with whether the copy is being received.
     */
    static Map<Vm, Boolean> foreign(Handle handle, String nodeId) {
        Map<Vm, Boolean> out = new LinkedHashMap<>();
        handle.createQuery("""
            SELECT vms.*, vm_disks_elsewhere.incoming FROM vm_disks_elsewhere JOIN vms ON vms.id = vm_disks_elsewhere.vm_id
            WHERE vm_disks_elsewhere.node_id = :node ORDER BY vms.id\
            """)
                .bind("node", nodeId)
                .map((row, context) -> Map.entry(Vm.of(row), row.getBoolean("incoming")))
                .forEach(each -> out.put(each.getKey(), each.getValue()));
        return out;
    }

    /** Returns the VMs that are being created from a template. */
    public List<String> creatingFrom(String templateId) {
        return state.read(handle -> handle.createQuery(
                        "SELECT vm_id FROM operations WHERE status = 'running' AND source_id = :id ORDER BY vm_id")
                .bind("id", templateId)
                .mapTo(String.class)
                .list());
    }

    /** Returns the snapshot even if it is deleted. */
    public Optional<VmSnapshot> snapshot(String vmId, String snapshotId) {
        return state.read(handle -> handle.createQuery("SELECT * FROM vm_snapshots WHERE id = :id AND vm_id = :vm")
                .bind("id", snapshotId)
                .bind("vm", vmId)
                .map((row, context) -> VmSnapshot.of(row))
                .findOne());
    }

    public Optional<VmSnapshot> newestSnapshot(String vmId) {
        return state.read(handle -> handle.createQuery("""
            SELECT * FROM vm_snapshots WHERE vm_id = :vm AND status = 'succeeded' AND deleted_at IS NULL
            ORDER BY created_at DESC, id DESC LIMIT 1\
            """)
                .bind("vm", vmId)
                .map((row, context) -> VmSnapshot.of(row))
                .findOne());
    }

    /** Returns the ids of the snapshots that a node stores or is creating, by VM. */
    static Map<String, List<String>> snapshotIds(Handle handle, String nodeId) {
        Map<String, List<String>> out = new HashMap<>();
        handle.createQuery("""
            SELECT vm_snapshots.vm_id, vm_snapshots.id FROM vm_snapshots JOIN vms ON vms.id = vm_snapshots.vm_id
            WHERE (vms.node_id = :node OR vms.id IN (SELECT vm_id FROM vm_disks_elsewhere WHERE node_id = :node))
              AND vm_snapshots.deleted_at IS NULL ORDER BY vm_snapshots.id\
            """)
                .bind("node", nodeId)
                .map((row, context) -> Map.entry(row.getString(1), row.getString(2)))
                .forEach(each -> out.computeIfAbsent(each.getKey(), vm -> new ArrayList<>())
                        .add(each.getValue()));
        return out;
    }

    public static ListQuery list() {
        return ListQuery.of("operations");
    }

    public static ListQuery listSnapshots(String vmId) {
        return ListQuery.of("vm_snapshots").equal("vm_id", vmId);
    }
}
