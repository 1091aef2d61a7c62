package dev.vt.control.cluster.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A row of the {@code cluster_backups} view: a control plane backup requested through the API.
 *
 * @param note the requester's note; may be empty
 * @param serverId the server whose data directory holds the file; null until the backup is attempted
 * @param reason why it failed; null unless it failed
 * @param summary the contents of the file; null unless it succeeded
 */
record ClusterBackup(
        AggregateRow row,
        Status status,
        String note,
        @Nullable String serverId,
        @Nullable String reason,
        @Nullable Summary summary) {
    enum Status {
        /** The leader has not created it yet. */
        REQUESTED,
        SUCCEEDED,
        FAILED,
        /** Its file was deleted in favor of newer backups. */
        PRUNED;

        String wire() {
            return name().toLowerCase(Locale.ROOT);
        }

        static Status of(String wire) {
            return valueOf(wire.toUpperCase(Locale.ROOT));
        }
    }

    /**
     * A summary of a backup file.
     *
     * @param sizeBytes the size of the file
     * @param sha256 the hash of the file, in lower-case hexadecimal
     * @param lastEventId the newest event in the file
     * @param chainHash the chain hash of that event
     */
    record Summary(long sizeBytes, String sha256, long lastEventId, String chainHash, long events, long sideRecords) {}

    static AggregateKey key(String id) {
        return new AggregateKey("cluster_backup", id);
    }

    static ClusterBackup of(ResultSet row) throws SQLException {
        String chain = row.getString("chain_hash");
        return new ClusterBackup(
                AggregateRow.of(row),
                Status.of(row.getString("status")),
                row.getString("note"),
                row.getString("server_id"),
                row.getString("reason"),
                chain == null
                        ? null
                        : new Summary(
                                row.getLong("size_bytes"),
                                row.getString("sha256"),
                                row.getLong("archived_event_id"),
                                chain,
                                row.getLong("events"),
                                row.getLong("side_records")));
    }

    String id() {
        return row.id();
    }

    ObjectNode json() {
        ObjectNode out = row.json().put("status", status.wire());
        if (!note.isEmpty()) {
            out.put("note", note);
        }
        if (serverId != null) {
            out.put("server_id", serverId);
        }
        if (reason != null) {
            out.put("reason", reason);
        }
        if (summary != null) {
            out.put("size_bytes", summary.sizeBytes())
                    .put("sha256", summary.sha256())
                    .put("last_event_id", summary.lastEventId())
                    .put("chain_hash", summary.chainHash())
                    .put("events", summary.events())
                    .put("side_records", summary.sideRecords());
        }
        return out;
    }
}
