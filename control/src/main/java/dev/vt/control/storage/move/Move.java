package dev.vt.control.storage.move;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A volume move, as stored in the view.
 *
 * @param created its parameters, with the id of the latest backup
 * @param stepSince when the current step started
 */
record Move(
        AggregateRow row,
        MoveEvent.Created created,
        MoveStep step,
        Instant stepSince,
        @Nullable String restoreId,
        @Nullable String newVolumeId,
        MoveEvent.Ended end) {
    static Move of(ResultSet row) throws SQLException {
        return new Move(
                AggregateRow.of(row),
                new MoveEvent.Created(
                        row.getString("volume_id"),
                        row.getString("source_node_id"),
                        row.getString("target_node_id"),
                        row.getString("attachment_id"),
                        row.getString("backup_id")),
                MoveStep.of(row.getString("step")),
                AggregateRow.instant(row, "step_since"),
                row.getString("restore_id"),
                row.getString("new_volume_id"),
                new MoveEvent.Ended(
                        MoveStatus.of(row.getString("status")), row.getString("reason_code"), row.getString("detail")));
    }

    String id() {
        return row.id();
    }

    AggregateKey key() {
        return key(row.id());
    }

    static AggregateKey key(String id) {
        return new AggregateKey("volume_move", id);
    }

    Owner owner() {
        return new Owner(row.orgId(), row.projectId(), row.appId(), row.envId());
    }

    boolean running() {
        return end.status() == MoveStatus.RUNNING;
    }

    ObjectNode json() {
        ObjectNode out = row.json();
        out.put("volume_id", created.volumeId())
                .put("new_volume_id", newVolumeId)
                .put("source_node_id", created.sourceNodeId())
                .put("target_node_id", created.targetNodeId())
                .put("status", end.status().word())
                .put("step", step.word())
                .put("step_since", stepSince.toString())
                .put("reason_code", end.reasonCode())
                .put("detail", end.detail())
                .put("backup_id", created.backupId())
                .put("restore_id", restoreId);
        return out;
    }
}
