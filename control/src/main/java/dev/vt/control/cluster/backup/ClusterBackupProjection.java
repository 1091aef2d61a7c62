package dev.vt.control.cluster.backup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Projects {@code cluster_backup.*} events into the core view {@code cluster_backups}. */
final class ClusterBackupProjection implements Projection {
    private static final AggregateTable TABLE = AggregateTable.of(
            "cluster_backups",
            "status text COLLATE \"C\" NOT NULL",
            "note text COLLATE \"C\" NOT NULL",
            "server_id text COLLATE \"C\"",
            "reason text COLLATE \"C\"",
            "size_bytes bigint",
            "sha256 text COLLATE \"C\"",
            "archived_event_id bigint",
            "chain_hash text COLLATE \"C\"",
            "events bigint",
            "side_records bigint");

    @Override
    public String name() {
        return "cluster_backups";
    }

    @Override
    public int codeVersion() {
        return 1;
    }

    @Override
    public List<String> ddl() {
        return TABLE.ddl();
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(TABLE.view());
    }

    @Override
    public boolean handles(String eventType) {
        return eventType.startsWith("cluster_backup.");
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        JsonNode payload = event.payload();
        switch (event.type()) {
            case ClusterBackupEvents.CREATED ->
                TABLE.insert(
                        tx,
                        event,
                        Map.of(
                                "status",
                                ClusterBackup.Status.REQUESTED.wire(),
                                "note",
                                payload.path("note").asText()));
            case ClusterBackupEvents.STATUS_CHANGED -> TABLE.update(tx, event, finished(payload));
            case ClusterBackupEvents.PRUNED ->
                TABLE.update(tx, event, Map.of("status", ClusterBackup.Status.PRUNED.wire()));
            default -> throw new IllegalArgumentException("not an event of a backup: " + event.type());
        }
    }

    private static Map<String, @Nullable Object> finished(JsonNode payload) {
        Map<String, @Nullable Object> row = new TreeMap<>();
        row.put("status", payload.path("status").asText());
        row.put("server_id", payload.path("server_id").asText());
        if (payload.has("reason")) {
            row.put("reason", payload.path("reason").asText());
        }
        if (payload.has("chain_hash")) {
            row.put("size_bytes", payload.path("size_bytes").asLong());
            row.put("sha256", payload.path("sha256").asText());
            row.put("archived_event_id", payload.path("last_event_id").asLong());
            row.put("chain_hash", payload.path("chain_hash").asText());
            row.put("events", payload.path("events").asLong());
            row.put("side_records", payload.path("side_records").asLong());
        }
        return row;
    }
}
