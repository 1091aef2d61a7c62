package dev.vt.control.compute.vm;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.resource.AggregateRow;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * A point-in-time copy of a VM's disk. It is stored on the VM's node and deleted with the VM.
 *
 * @param status {@code running} while it is being created, then {@code succeeded}
 * @param consistency {@code application}: the file system was consistent; {@code crash}: as after a power loss; null
 *     until it is complete
 */
public record VmSnapshot(
        AggregateRow row,
        String vmId,
        @Nullable String note,
        String status,
        long sizeBytes,
        @Nullable String consistency) {
    public static VmSnapshot of(ResultSet row) throws SQLException {
        return new VmSnapshot(
                AggregateRow.of(row),
                row.getString("vm_id"),
                row.getString("note"),
                row.getString("status"),
                row.getLong("size_bytes"),
                row.getString("consistency"));
    }

    public boolean isComplete() {
        return status.equals(VmOperationProjection.SUCCEEDED) && !row.deleted();
    }

    public ObjectNode json() {
        return row.json()
                .put("vm_id", vmId)
                .put("note", note)
                .put("status", status)
                .put("size_bytes", sizeBytes)
                .put("consistency", consistency);
    }
}
