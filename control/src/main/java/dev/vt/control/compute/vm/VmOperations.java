package dev.vt.control.compute.vm;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** What is, or was, done with disks of VMs, and what it left. Thread-safe. */
public final class VmOperations {
    private final StateReader state;

    public VmOperations(StateReader state) {
        this.state = state;
    }

    /** An operation as people see it. */
    record View(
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
        static View of(ResultSet row) throws SQLException {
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

        ObjectNode json() {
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

    Optional<View> find(String operationId) {
        return state.read(handle -> handle.createQuery("SELECT * FROM operations WHERE id = :id")
                .bind("id", operationId)
                .map((row, context) -> View.of(row))
                .findOne());
    }

    /** The VMs that an operation keeps busy: the one that is worked on first. */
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

    /** Of each VM that is busy with it. What was to be made and was not is deleted, so that nothing half-made stays. */
    void end(Draft draft, VmEvent.OperationEnded how) {
        for (Vm vm : busyWith(how.operationId())) {
            draft.expect(vm.key(), vm.row().resourceVersion());
            if (Vm.decide(draft, vm.id(), vm.state(), new VmCommand.End(how)) instanceof VmState.Deleting) {
                draft.require(vm.releaseName());
            }
        }
    }

    /** Those whose node never said how they went. */
    List<String> overdue(Instant now) {
        return state.read(handle -> handle.createQuery(
                        "SELECT id FROM operations WHERE status = 'running' AND deadline < :now ORDER BY id LIMIT 100")
                .bind("now", now.atOffset(ZoneOffset.UTC))
                .mapTo(String.class)
                .list());
    }

    /** Those between two nodes. */
    List<View> migrations() {
        return state.read(handle -> handle.createQuery(
                        "SELECT * FROM operations WHERE status = 'running' AND kind = 'migrate' ORDER BY id")
                .map((row, context) -> View.of(row))
                .list());
    }

    /** The two nodes of a migration; empty if it has ended. */
    List<String> parties(String operationId) {
        return busyWith(operationId).stream()
                .flatMap(vm -> vm.place() == null
                                || vm.operation() == null
                                || vm.operation().nodeId() == null
                        ? Stream.empty()
                        : Stream.of(vm.place().nodeId(), vm.operation().nodeId()))
                .toList();
    }

    /** Whether a node has a part in a migration now. */
    public boolean isParty(String nodeId, String operationId) {
        return parties(operationId).contains(nodeId);
    }

    /** Whether a node has, or gets, a disk of a VM that is not there; false: it shall free one; empty: it has none. */
    Optional<Boolean> isComing(String vmId, String nodeId) {
        return state.read(handle -> handle.createQuery(
                        "SELECT incoming FROM vm_disks_elsewhere WHERE vm_id = :vm AND node_id = :node")
                .bind("vm", vmId)
                .bind("node", nodeId)
                .mapTo(Boolean.class)
                .findOne());
    }

    /** VMs that go to a node, have left it, or never reached it, and whether they are coming; within the caller's transaction. */
    static Map<Vm, Boolean> passing(Handle handle, String nodeId) {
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

    /** VMs that are being made of a template. */
    List<String> madeOf(String templateId) {
        return state.read(handle -> handle.createQuery(
                        "SELECT vm_id FROM operations WHERE status = 'running' AND source_id = :id ORDER BY vm_id")
                .bind("id", templateId)
                .mapTo(String.class)
                .list());
    }

    /** Also one that is deleted. */
    Optional<VmSnapshot> snapshot(String vmId, String snapshotId) {
        return state.read(handle -> handle.createQuery("SELECT * FROM vm_snapshots WHERE id = :id AND vm_id = :vm")
                .bind("id", snapshotId)
                .bind("vm", vmId)
                .map((row, context) -> VmSnapshot.of(row))
                .findOne());
    }

    Optional<VmSnapshot> newestSnapshot(String vmId) {
        return state.read(handle -> handle.createQuery("""
            SELECT * FROM vm_snapshots WHERE vm_id = :vm AND status = 'succeeded' AND deleted_at IS NULL
            ORDER BY created_at DESC, id DESC LIMIT 1\
            """)
                .bind("vm", vmId)
                .map((row, context) -> VmSnapshot.of(row))
                .findOne());
    }

    /** Ids of the snapshots that a node keeps, and of the one that it makes, by VM. */
    static Map<String, List<String>> kept(Handle handle, String nodeId) {
        Map<String, List<String>> out = new HashMap<>();
        handle.createQuery("""
            SELECT vm_snapshots.vm_id, vm_snapshots.id FROM vm_snapshots JOIN vms ON vms.id = vm_snapshots.vm_id
            WHERE vms.node_id = :node AND vm_snapshots.deleted_at IS NULL ORDER BY vm_snapshots.id\
            """)
                .bind("node", nodeId)
                .map((row, context) -> Map.entry(row.getString(1), row.getString(2)))
                .forEach(each -> out.computeIfAbsent(each.getKey(), vm -> new ArrayList<>())
                        .add(each.getValue()));
        return out;
    }
}
