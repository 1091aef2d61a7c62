package dev.vt.control.storage.volumebackup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import java.sql.ResultSet;
import java.sql.SQLException;

/** A restore, as stored in the view. */
record Restore(AggregateRow row, JobEvent.RestoreCreated created, JobEvent.StatusChanged status) {
    static Restore of(ResultSet row) throws SQLException {
        return new Restore(
                AggregateRow.of(row),
                new JobEvent.RestoreCreated(
                        row.getString("backup_id"),
                        row.getString("source_volume_id"),
                        row.getString("new_volume_id"),
                        row.getString("new_volume_name"),
                        row.getString("target_node_id")),
                VolumeJobProjection.status(row));
    }

    String id() {
        return row.id();
    }

    AggregateKey key() {
        return key(row.id());
    }

    static AggregateKey key(String id) {
        return new AggregateKey("restore", id);
    }

    /**
     * Returns the name of a drill's volume. A user cannot choose this name, because a restore's id is not known in
     * advance.
     */
    static String drillName(String id) {
        return "drill-" + id.substring(id.indexOf('_') + 1);
    }

    boolean isDrill() {
        return created.newVolumeName().equals(drillName(row.id()));
    }

    /** Whether it fills the lost volume itself, instead of a new one. */
    boolean isInPlace() {
        return created.newVolumeId().equals(created.sourceVolumeId());
    }

    Owner owner() {
        return VolumeJobs.owner(row);
    }

    ObjectNode json() {
        ObjectNode out = row.json();
        out.setAll(JobEventCodec.payload(created));
        VolumeJobs.put(out, status);
        return out;
    }
}
