package dev.vt.control.storage.volumebackup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;

/** A volume snapshot, as stored in the view. It is local to the volume's node and is lost with that node. */
record Snapshot(AggregateRow row, JobEvent.SnapshotCreated created, JobEvent.StatusChanged status) {
    static Snapshot of(ResultSet row) throws SQLException {
        return new Snapshot(
                AggregateRow.of(row),
                new JobEvent.SnapshotCreated(
                        row.getString("volume_id"),
                        row.getString("source_node_id"),
                        row.getString("purpose"),
                        row.getBoolean("kept"),
                        row.getString("note")),
                VolumeJobProjection.status(row));
    }

    String id() {
        return row.id();
    }

    AggregateKey key() {
        return key(row.id());
    }

    static AggregateKey key(String id) {
        return new AggregateKey("snapshot", id);
    }

    Owner owner() {
        return VolumeJobs.owner(row);
    }

    boolean users() {
        return created.purpose().equals(JobEvent.SnapshotCreated.USER);
    }

    /** @param life the lifetime of a snapshot that is not kept */
    ObjectNode json(Duration life) {
        ObjectNode out = row.json();
        out.setAll(JobEventCodec.payload(created));
        VolumeJobs.put(out, status);
        out.put("consistency", status.consistency());
        out.put("expires_at", created.kept() ? null : row.createdAt().plus(life).toString());
        return out;
    }
}
