package dev.vt.control.storage.volume;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * The attachment of a volume to a mount path of a process type, as stored in the view.
 *
 * @param held whether a move prevents instances from running with it
 */
public record Attachment(AggregateRow row, AttachmentDefinition definition, boolean held) {
    static Attachment of(ResultSet row) throws SQLException {
        return new Attachment(
                AggregateRow.of(row),
                new AttachmentDefinition(
                        row.getString("volume_id"),
                        row.getString("process_type"),
                        row.getString("mount_path"),
                        row.getBoolean("read_only"),
                        row.getString("managed_by"),
                        row.getString("manifest_name")),
                row.getBoolean("held"));
    }

    public String id() {
        return row.id();
    }

    public AggregateKey key() {
        return key(row.id());
    }

    static AggregateKey key(String id) {
        return new AggregateKey("attachment", id);
    }

    Owner owner() {
        return new Owner(row.orgId(), row.projectId(), row.appId(), row.envId());
    }

    public boolean managed() {
        return definition.managedBy().equals(VolumeDefinition.MANIFEST);
    }

    ObjectNode json() {
        return RecordJson.write(VolumeResponse.AttachmentResponse.of(this));
    }
}
