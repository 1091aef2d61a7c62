package dev.vt.control.cluster.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.Json;

/** Builds the {@code cluster_backup.*} events. */
final class ClusterBackupEvents {
    static final String CREATED = "cluster_backup.created";
    static final String STATUS_CHANGED = "cluster_backup.status_changed";
    static final String PRUNED = "cluster_backup.pruned";

    private ClusterBackupEvents() {}

    static NewEvent created(String id, String note) {
        ObjectNode payload = Json.object();
        if (!note.isEmpty()) {
            payload.put("note", note);
        }
        return event(id, CREATED, payload);
    }

    static NewEvent succeeded(String id, String serverId, ClusterBackup.Summary summary) {
        return event(
                id,
                STATUS_CHANGED,
                Json.object()
                        .put("status", "succeeded")
                        .put("server_id", serverId)
                        .put("size_bytes", summary.sizeBytes())
                        .put("sha256", summary.sha256())
                        .put("last_event_id", summary.lastEventId())
                        .put("chain_hash", summary.chainHash())
                        .put("events", summary.events())
                        .put("side_records", summary.sideRecords()));
    }

    static NewEvent failed(String id, String serverId, String reason) {
        return event(
                id,
                STATUS_CHANGED,
                Json.object().put("status", "failed").put("server_id", serverId).put("reason", reason));
    }

    static NewEvent pruned(String id) {
        return event(id, PRUNED, Json.object());
    }

    private static NewEvent event(String id, String type, ObjectNode payload) {
        return new NewEvent(ClusterBackup.key(id), type, Owner.NONE, payload);
    }
}
