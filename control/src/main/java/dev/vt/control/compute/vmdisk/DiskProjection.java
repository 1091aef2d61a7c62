package dev.vt.control.compute.vmdisk;

import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the core views {@code disks}, {@code disk_devices} and {@code disk_guards}. A guard row changes with each disk event that
 * concerns its node or VM, so that a precondition on it serializes the allocation of space and of slots.
 */
public final class DiskProjection implements Projection {
    private static final AggregateTable DISKS = AggregateTable.of(
                    "disks",
                    "name text COLLATE \"C\" NOT NULL",
                    "size_bytes bigint NOT NULL",
                    "node_id text COLLATE \"C\" NOT NULL",
                    "pool text COLLATE \"C\" NOT NULL",
                    "pinned boolean NOT NULL",
                    "lost boolean NOT NULL",
                    "vm_id text COLLATE \"C\"",
                    "slot integer",
                    "attached_at timestamptz",
                    "left_by_vm_id text COLLATE \"C\"")
            .indexedBy("name")
            .indexedBy("vm_id");
    private static final String DEVICES = """
            CREATE TABLE disk_devices (
              disk_id text COLLATE "C" NOT NULL,
              node_id text COLLATE "C" NOT NULL,
              state text COLLATE "C" NOT NULL,
              last_event_id bigint NOT NULL,
              PRIMARY KEY (disk_id, node_id)
            )""";
    private static final String GUARDS =
            "CREATE TABLE disk_guards (id text COLLATE \"C\" PRIMARY KEY, last_event_id bigint NOT NULL)";
    private static final String NODE_DELETED = "node.deleted";

    @Override
    public String name() {
        return "disks";
    }

    @Override
    public int codeVersion() {
        return 2;
    }

    @Override
    public List<String> ddl() {
        return Stream.concat(DISKS.ddl().stream(), Stream.of(DEVICES, GUARDS)).toList();
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(
                DISKS.view(),
                new ViewTable("disk_devices", List.of("disk_id", "node_id")),
                new ViewTable("disk_guards", List.of("id")));
    }

    @Override
    public boolean handles(String eventType) {
        return eventType.startsWith("disk.")
                || eventType.equals(NODE_DELETED)
                || AttachedDiskRows.EVENTS.contains(eventType);
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        if (event.type().startsWith("disk.")) {
            apply(DiskEvent.CODEC.parse(event), event, tx);
        } else if (event.type().equals(NODE_DELETED)) {
            String nodeId = event.aggregate().id();
            ViewWrites.of(tx).add("""
                    UPDATE disks SET lost = TRUE, last_event_id = ? WHERE deleted_at IS NULL AND node_id = ?""", event.eventId(), nodeId);
            ViewWrites.of(tx).add("DELETE FROM disk_devices WHERE node_id = ?", nodeId);
        } else {
            new AttachedDiskRows(event, tx).apply();
        }
    }

    private static void apply(DiskEvent happened, StoredEvent event, Handle tx) {
        String id = event.aggregate().id();
        Map<String, @Nullable Object> row = new TreeMap<>();
        switch (happened) {
            case DiskEvent.Created(String name, long sizeBytes, String nodeId, String pool, boolean pinned) -> {
                DISKS.insert(
                        tx,
                        event,
                        Map.of(
                                "name",
                                name,
                                "size_bytes",
                                sizeBytes,
                                "node_id",
                                nodeId,
                                "pool",
                                pool,
                                "pinned",
                                pinned,
                                "lost",
                                false));
                touch(event, tx, nodeId);
                return;
            }
            case DiskEvent.Moved(String nodeId, String pool) -> {
                row.putAll(Map.of("node_id", nodeId, "pool", pool));
                touch(event, tx, nodeId);
            }
            case DiskEvent.Found(String nodeId, String pool) -> {
                row.putAll(Map.of("node_id", nodeId, "pool", pool, "lost", false));
                touch(event, tx, nodeId);
                new AttachedDiskRows(event, tx).set(id, nodeId, "made");
            }
            case DiskEvent.Attached(String vmId, int slot) -> {
                row.putAll(Map.of("vm_id", vmId, "slot", slot, "attached_at", event.occurredAt()));
                row.put("left_by_vm_id", null);
                touch(event, tx, vmId);
            }
            case DiskEvent.Detached() -> row.put("vm_id", null);
            case DiskEvent.Grown(long sizeBytes) -> {
                row.put("size_bytes", sizeBytes);
                touch(event, tx, Disks.find(tx, id).orElseThrow().nodeId());
            }
            case DiskEvent.Deleted() -> {
                row.put("vm_id", null);
                row.put("deleted_at", event.occurredAt());
                ViewWrites.of(tx)
                        .add(
                                "UPDATE disk_devices SET state = 'obsolete', last_event_id = ? WHERE disk_id = ?",
                                event.eventId(),
                                id);
            }
            case DiskEvent.Freed(String nodeId) ->
                ViewWrites.of(tx)
                        .add(
                                "DELETE FROM disk_devices WHERE disk_id = ? AND node_id = ? AND state = 'obsolete'",
                                id,
                                nodeId);
        }
        DISKS.update(tx, event, row);
    }

    private static void touch(StoredEvent event, Handle tx, String guard) {
        ViewWrites.of(tx)
                .add(
                        "INSERT INTO disk_guards (id, last_event_id) VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET last_event_id = excluded.last_event_id",
                        guard,
                        event.eventId());
    }
}
