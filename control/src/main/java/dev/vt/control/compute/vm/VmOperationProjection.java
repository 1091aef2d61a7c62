package dev.vt.control.compute.vm;

import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.compute.vm.state.VmOperation;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.History;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the core views {@code operations}, {@code vm_snapshots} and {@code vm_disks_elsewhere}. The last lists
 * copies of disks on nodes other than the VM's own: the target of a running or failed migration, the source of a
 * completed one, or the node that a restore left. An operation that involves two VMs has one row, under the VM that it started on. A failed snapshot is
 * marked deleted.
 */
public final class VmOperationProjection implements Projection {
    public static final String RUNNING = "running";
    static final String SUCCEEDED = "succeeded";
    static final String FAILED = "failed";

    private static final AggregateTable OPERATIONS = AggregateTable.of(
                    "operations",
                    "vm_id text COLLATE \"C\" NOT NULL",
                    "kind text COLLATE \"C\" NOT NULL",
                    "snapshot_id text COLLATE \"C\"",
                    "source_id text COLLATE \"C\"",
                    "target_id text COLLATE \"C\"",
                    "node_id text COLLATE \"C\"",
                    "status text COLLATE \"C\" NOT NULL",
                    "reason_code text COLLATE \"C\"",
                    "detail text",
                    "deadline timestamptz NOT NULL")
            .indexedBy("vm_id")
            .indexedBy("status");
    private static final AggregateTable SNAPSHOTS = AggregateTable.of(
                    "vm_snapshots",
                    "vm_id text COLLATE \"C\" NOT NULL",
                    "operation_id text COLLATE \"C\" NOT NULL",
                    "note text",
                    "status text COLLATE \"C\" NOT NULL",
                    "size_bytes bigint NOT NULL",
                    "consistency text COLLATE \"C\"")
            .indexedBy("vm_id")
            .indexedBy("operation_id");

    private static final String ELSEWHERE = """
        CREATE TABLE vm_disks_elsewhere (
          vm_id text COLLATE "C" NOT NULL,
          node_id text COLLATE "C" NOT NULL,
          incoming boolean NOT NULL,
          last_event_id bigint NOT NULL,
          PRIMARY KEY (vm_id, node_id)
        )\
        """;
    private static final String UPSERT_DISK_COPY = """
        INSERT INTO vm_disks_elsewhere (vm_id, node_id, incoming, last_event_id) VALUES (:vm, :node, :incoming, :event)
        ON CONFLICT (vm_id, node_id) DO UPDATE SET incoming = :incoming, last_event_id = :event\
        """;
    private static final String DELETE_DISK_COPY =
            "DELETE FROM vm_disks_elsewhere WHERE vm_id = :vm AND node_id = :node AND last_event_id <= :event";
    private static final String CANCEL_INCOMING =
            "UPDATE vm_disks_elsewhere SET incoming = FALSE, last_event_id = :event WHERE vm_id = :vm AND incoming";

    private static final String SNAPSHOT_SUCCEEDED = """
        UPDATE vm_snapshots SET status = 'succeeded', size_bytes = :size, consistency = :consistency, updated_at = :at,
          resource_version = :version, last_event_id = :event
        WHERE operation_id = :operation AND last_event_id < :event\
        """;
    private static final String SNAPSHOT_FAILED = """
        UPDATE vm_snapshots SET status = 'failed', deleted_at = :at, updated_at = :at, resource_version = :version,
          last_event_id = :event
        WHERE operation_id = :operation AND last_event_id < :event\
        """;
    private static final String DELETE_SNAPSHOTS_OF_VM = """
        UPDATE vm_snapshots SET deleted_at = :at, updated_at = :at, resource_version = :version, last_event_id = :event
        WHERE vm_id = :vm AND deleted_at IS NULL AND last_event_id < :event\
        """;

    public static final List<History> HISTORIES = List.of(
            History.of(History.Kind.VM_OPERATIONS, OPERATIONS, "status <> 'running' AND updated_at < :before"),
            History.of(History.Kind.VM_SNAPSHOTS, SNAPSHOTS, "deleted_at < :before"));

    @Override
    public String name() {
        return "vm_operations";
    }

    @Override
    public int codeVersion() {
        return 1;
    }

    @Override
    public List<String> ddl() {
        List<String> out = new ArrayList<>(OPERATIONS.ddl());
        out.addAll(SNAPSHOTS.ddl());
        out.add(ELSEWHERE);
        return out;
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(
                OPERATIONS.view(), SNAPSHOTS.view(), new ViewTable("vm_disks_elsewhere", List.of("vm_id", "node_id")));
    }

    @Override
    public boolean handles(String eventType) {
        return Set.of(
                        VmEvent.OPERATION_STARTED,
                        VmEvent.OPERATION_ENDED,
                        VmEvent.SNAPSHOT_DELETED,
                        VmEvent.PLACED,
                        VmEvent.DISK_FREED,
                        VmEvent.RESTORED,
                        VmEvent.DELETED)
                .contains(eventType);
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        switch (VmEvent.CODEC.parse(event)) {
            case VmEvent.OperationStarted started -> start(event, tx, started);
            case VmEvent.OperationEnded ended -> end(event, tx, ended);
            case VmEvent.SnapshotDeleted(String snapshotId) ->
                SNAPSHOTS.update(tx, event, snapshotId, Map.of("deleted_at", event.occurredAt()));
            case VmEvent.Deleted() -> deleteSnapshots(event, tx);
            case VmEvent.Restored restored -> {
                if (restored.moved()) {
                    deleteSnapshots(event, tx);
                }
            }
            case VmEvent.Placed placed -> {
                if (placed.leftNodeId() != null) {
                    elsewhere(event, tx, DELETE_DISK_COPY, placed.place().nodeId())
                            .add();
                    elsewhere(event, tx, UPSERT_DISK_COPY, placed.leftNodeId())
                            .bind("incoming", false)
                            .add();
                }
            }
            case VmEvent.DiskFreed(String nodeId) ->
                elsewhere(event, tx, DELETE_DISK_COPY, nodeId).add();
            default -> throw new IllegalStateException("not handled: " + event.type());
        }
    }

    private static void deleteSnapshots(StoredEvent event, Handle tx) {
        write(event, tx, DELETE_SNAPSHOTS_OF_VM)
                .bind("vm", event.aggregate().id())
                .add();
    }

    private static void start(StoredEvent event, Handle tx, VmEvent.OperationStarted started) {
        VmOperation operation = started.operation();
        Map<String, @Nullable Object> row = new TreeMap<>();
        row.put("vm_id", event.aggregate().id());
        row.put("kind", operation.kind().word());
        row.put("snapshot_id", operation.snapshotId());
        row.put("source_id", operation.sourceId());
        row.put("target_id", operation.targetId());
        row.put("node_id", operation.nodeId());
        if (operation.nodeId() != null) {
            elsewhere(event, tx, UPSERT_DISK_COPY, operation.nodeId())
                    .bind("incoming", true)
                    .add();
        }
        row.put("status", RUNNING);
        row.put("deadline", event.occurredAt().plusSeconds(started.timeoutSeconds()));
        OPERATIONS.insert(tx, event, operation.id(), row);
        if (operation.kind() == VmOperation.Kind.SNAPSHOT && operation.snapshotId() != null) {
            Map<String, @Nullable Object> snapshot = new TreeMap<>();
            snapshot.put("vm_id", event.aggregate().id());
            snapshot.put("operation_id", operation.id());
            snapshot.put("note", started.note());
            snapshot.put("status", RUNNING);
            snapshot.put("size_bytes", 0L);
            SNAPSHOTS.insert(tx, event, operation.snapshotId(), snapshot);
        }
    }

    private static void end(StoredEvent event, Handle tx, VmEvent.OperationEnded ended) {
        Map<String, @Nullable Object> row = new TreeMap<>();
        row.put("status", ended.succeeded() ? SUCCEEDED : FAILED);
        row.put("reason_code", ended.reasonCode());
        row.put("detail", ended.detail());
        OPERATIONS.update(tx, event, ended.operationId(), row);
        if (ended.succeeded()) {
            write(event, tx, SNAPSHOT_SUCCEEDED)
                    .bind("operation", ended.operationId())
                    .bind("size", ended.sizeBytes())
                    .bind("consistency", ended.consistency())
                    .add();
        } else {
            write(event, tx, SNAPSHOT_FAILED)
                    .bind("operation", ended.operationId())
                    .add();
            ViewWrites.of(tx)
                    .update(CANCEL_INCOMING)
                    .bind("vm", event.aggregate().id())
                    .bind("event", event.eventId())
                    .add();
        }
    }

    private static ViewWrites.Named elsewhere(StoredEvent event, Handle tx, String sql, String nodeId) {
        return ViewWrites.of(tx)
                .update(sql)
                .bind("vm", event.aggregate().id())
                .bind("node", nodeId)
                .bind("event", event.eventId());
    }

    private static ViewWrites.Named write(StoredEvent event, Handle tx, String sql) {
        return ViewWrites.of(tx)
                .update(sql)
                .bind("at", event.occurredAt().atOffset(ZoneOffset.UTC))
                .bind("version", event.aggregateSeq())
                .bind("event", event.eventId());
    }
}
