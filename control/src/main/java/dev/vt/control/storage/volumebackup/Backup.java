package dev.vt.control.storage.volumebackup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * A backup, as stored in the view.
 *
 * @param volumeSize the size of the volume in bytes when the backup started; a restore creates a volume of this size
 * @param fsUuid the UUID of the volume's file system
 */
record Backup(
        AggregateRow row,
        JobEvent.BackupCreated created,
        JobEvent.StatusChanged status,
        long volumeSize,
        String volumeName,
        String fsUuid,
        String nodeId) {
    static Backup of(ResultSet row) throws SQLException {
        return new Backup(
                AggregateRow.of(row),
                new JobEvent.BackupCreated(
                        row.getString("snapshot_id"),
                        row.getString("volume_id"),
                        row.getString("store_key"),
                        row.getString("cause")),
                VolumeJobProjection.status(row),
                row.getLong("volume_size"),
                row.getString("volume_name"),
                row.getString("fs_uuid"),
                row.getString("node_id"));
    }

    String id() {
        return row.id();
    }

    AggregateKey key() {
        return key(row.id());
    }

    static AggregateKey key(String id) {
        return new AggregateKey("backup", id);
    }

    Owner owner() {
        return VolumeJobs.owner(row);
    }

    boolean usable() {
        return status.status() == JobState.SUCCEEDED && !row.deleted();
    }

    ObjectNode json() {
        ObjectNode out = row.json();
        out.setAll(JobEventCodec.payload(created));
        out.put("volume_name", volumeName).put("volume_size_bytes", volumeSize);
        VolumeJobs.put(out, status);
        out.put("stored_bytes", status.storedBytes() == 0 ? null : status.storedBytes());
        return out;
    }
}
