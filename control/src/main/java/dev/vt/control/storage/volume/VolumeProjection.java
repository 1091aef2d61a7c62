package dev.vt.control.storage.volume;

import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the core views {@code volumes}, {@code attachments} and {@code pool_usage}. The last holds the allocated
 * size of each pool of each node. Creating a volume requires that the pool's row is unchanged since the pool was
 * chosen.
 */
final class VolumeProjection implements Projection {
    private static final AggregateTable VOLUMES = AggregateTable.of(
                    "volumes",
                    "name text COLLATE \"C\" NOT NULL",
                    "size_bytes bigint NOT NULL",
                    "filesystem text COLLATE \"C\" NOT NULL",
                    "fs_uuid text COLLATE \"C\" NOT NULL",
                    "pool text COLLATE \"C\" NOT NULL",
                    "backup_enabled boolean NOT NULL",
                    "home_node_id text COLLATE \"C\" NOT NULL",
                    "restore_id text COLLATE \"C\"",
                    "managed_by text COLLATE \"C\" NOT NULL",
                    "manifest_name text COLLATE \"C\"",
                    "generation integer NOT NULL",
                    "made boolean NOT NULL",
                    "erased boolean NOT NULL",
                    "status text COLLATE \"C\" NOT NULL",
                    "reason_code text COLLATE \"C\"",
                    "detail text COLLATE \"C\"",
                    "status_since timestamptz NOT NULL")
            .indexedBy("org_id, name")
            .indexedBy("env_id, manifest_name")
            .indexedBy("home_node_id, status");

    private static final AggregateTable ATTACHMENTS = AggregateTable.of(
                    "attachments",
                    "volume_id text COLLATE \"C\" NOT NULL",
                    "process_type text COLLATE \"C\" NOT NULL",
                    "mount_path text COLLATE \"C\" NOT NULL",
                    "read_only boolean NOT NULL",
                    "managed_by text COLLATE \"C\" NOT NULL",
                    "manifest_name text COLLATE \"C\"",
                    "held boolean NOT NULL")
            .indexedBy("env_id, process_type")
            .indexedBy("volume_id");

    private static final String POOLS = """
            CREATE TABLE pool_usage (
              node_id text COLLATE "C" NOT NULL,
              pool text COLLATE "C" NOT NULL,
              volumes integer NOT NULL,
              allocated_bytes bigint NOT NULL,
              last_event_id bigint NOT NULL,
              PRIMARY KEY (node_id, pool)
            )""";

    @Override
    public String name() {
        return "volumes";
    }

    @Override
    public int codeVersion() {
        return 2;
    }

    @Override
    public List<String> ddl() {
        List<String> out = new ArrayList<>(VOLUMES.ddl());
        out.addAll(ATTACHMENTS.ddl());
        out.add(POOLS);
        return out;
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(VOLUMES.view(), ATTACHMENTS.view(), new ViewTable("pool_usage", List.of("node_id", "pool")));
    }

    @Override
    public boolean handles(String eventType) {
        return eventType.startsWith("volume.") || eventType.startsWith("attachment.");
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        if (event.type().startsWith("attachment.")) {
            attachment(event, tx);
            return;
        }
        Map<String, @Nullable Object> row = new TreeMap<>();
        switch (VolumeEvent.CODEC.parse(event)) {
            case VolumeEvent.Created(VolumeDefinition volume) -> {
                VOLUMES.insert(tx, event, created(event, volume));
                allocate(event, tx, volume.homeNodeId(), volume.pool(), 1, volume.sizeBytes());
                if (volume.manifestName() != null) {
                    named(event, tx, event.aggregate().id(), volume.manifestName());
                }
                return;
            }
            case VolumeEvent.Updated(String name, Boolean backup) -> {
                if (name != null) {
                    row.put("name", name);
                }
                if (backup != null) {
                    row.put("backup_enabled", backup);
                }
            }
            case VolumeEvent.Adopted(String node, String pool) -> {
                if (VolumeDecider.RESTORE_FAILED.equals(place(event, tx).reasonCode())) {
                    row.put("made", true);
                }
                rehome(event, tx, node, pool, row);
            }
            case VolumeEvent.RestoreStarted(String node, String pool, String restoreId) -> {
                rehome(event, tx, node, pool, row);
                row.put("restore_id", restoreId);
                row.put("made", false);
            }
            case VolumeEvent.Resized(long size) -> {
                Place place = place(event, tx);
                allocate(event, tx, place.nodeId(), place.pool(), 0, size - place.sizeBytes());
                row.put("size_bytes", size);
            }
            case VolumeEvent.Deleted() -> row.put("deleted_at", event.occurredAt());
            case VolumeEvent.Undeleted() -> row.put("deleted_at", null);
            case VolumeEvent.StatusChanged(VolumeStatus status, String reason, String detail) -> {
                row.put("status", status.word());
                row.put("reason_code", reason);
                row.put("detail", detail);
                row.put("status_since", event.occurredAt());
                if (status == VolumeStatus.DELETED) {
                    Place place = place(event, tx);
                    allocate(event, tx, place.nodeId(), place.pool(), -1, -place.sizeBytes());
                }
                if (status == VolumeStatus.AVAILABLE || status == VolumeStatus.IN_USE) {
                    row.put("made", true);
                }
                if (status == VolumeStatus.DELETING && VolumeDecider.WITH_BACKUPS.equals(reason)) {
                    row.put("erased", true);
                }
                if (status != VolumeStatus.DELETING) {
                    VOLUMES.update(tx, event, row);
                    return;
                }
            }
        }
        row.put("generation", event.aggregateSeq());
        VOLUMES.update(tx, event, row);
    }

    private static void rehome(
            StoredEvent event, Handle tx, String node, String pool, Map<String, @Nullable Object> row) {
        Place place = place(event, tx);
        // One event can change the row of a pool only once.
        if (!place.nodeId().equals(node) || !place.pool().equals(pool)) {
            allocate(event, tx, place.nodeId(), place.pool(), -1, -place.sizeBytes());
            allocate(event, tx, node, pool, 1, place.sizeBytes());
        }
        row.put("home_node_id", node);
        row.put("pool", pool);
        row.put("status", VolumeStatus.CREATING.word());
        row.put("reason_code", null);
        row.put("detail", null);
        row.put("status_since", event.occurredAt());
    }

    private static Map<String, @Nullable Object> created(StoredEvent event, VolumeDefinition volume) {
        Map<String, @Nullable Object> row = new TreeMap<>();
        row.put("name", volume.name());
        row.put("size_bytes", volume.sizeBytes());
        row.put("filesystem", volume.filesystem());
        row.put("fs_uuid", volume.fsUuid());
        row.put("pool", volume.pool());
        row.put("backup_enabled", volume.backupEnabled());
        row.put("home_node_id", volume.homeNodeId());
        row.put("restore_id", volume.restoreId());
        row.put("managed_by", volume.managedBy());
        row.put("manifest_name", volume.manifestName());
        row.put("generation", event.aggregateSeq());
        row.put("made", false);
        row.put("erased", false);
        row.put("status", VolumeStatus.CREATING.word());
        row.put("status_since", event.occurredAt());
        return row;
    }

    private static void attachment(StoredEvent event, Handle tx) {
        switch (AttachmentEvent.CODEC.parse(event)) {
            case AttachmentEvent.Created(AttachmentDefinition attachment) -> {
                Map<String, @Nullable Object> row = new TreeMap<>();
                row.put("volume_id", attachment.volumeId());
                row.put("process_type", attachment.processType());
                row.put("mount_path", attachment.mountPath());
                row.put("read_only", attachment.readOnly());
                row.put("managed_by", attachment.managedBy());
                row.put("manifest_name", attachment.manifestName());
                row.put("held", false);
                ATTACHMENTS.insert(tx, event, row);
                if (attachment.manifestName() != null) {
                    named(event, tx, attachment.volumeId(), attachment.manifestName());
                }
            }
            case AttachmentEvent.Held() -> ATTACHMENTS.update(tx, event, Map.of("held", true));
            case AttachmentEvent.Released() -> ATTACHMENTS.update(tx, event, Map.of("held", false));
            case AttachmentEvent.Deleted() -> ATTACHMENTS.delete(tx, event);
        }
    }

    /** A manifest name belongs to one volume per environment: the last one that was given it. */
    private static void named(StoredEvent event, Handle tx, String volumeId, String manifestName) {
        ViewWrites.of(tx)
                .update("""
                        UPDATE volumes SET manifest_name = CASE WHEN id = :volume THEN :name END
                        WHERE id = :volume OR (env_id = :env AND manifest_name = :name)""")
                .bind("volume", volumeId)
                .bind("name", manifestName)
                .bind("env", event.owner().envId())
                .add();
    }

    private record Place(
            String nodeId,
            String pool,
            long sizeBytes,
            @Nullable String reasonCode) {}

    private static Place place(StoredEvent event, Handle tx) {
        return tx.createQuery("SELECT home_node_id, pool, size_bytes, reason_code FROM volumes WHERE id = :id")
                .bind("id", event.aggregate().id())
                .map((row, context) -> new Place(row.getString(1), row.getString(2), row.getLong(3), row.getString(4)))
                .one();
    }

    private static void allocate(
            StoredEvent event, Handle tx, String nodeId, String pool, int volumes, long sizeBytes) {
        ViewWrites.of(tx)
                .update("""
                        INSERT INTO pool_usage (node_id, pool, volumes, allocated_bytes, last_event_id)
                        VALUES (:node, :pool, :volumes, :bytes, :event)
                        ON CONFLICT (node_id, pool) DO UPDATE SET volumes = pool_usage.volumes + :volumes,
                          allocated_bytes = pool_usage.allocated_bytes + :bytes, last_event_id = :event
                        WHERE pool_usage.last_event_id < :event""")
                .bind("node", nodeId)
                .bind("pool", pool)
                .bind("volumes", volumes)
                .bind("bytes", sizeBytes)
                .bind("event", event.eventId())
                .add();
    }
}
