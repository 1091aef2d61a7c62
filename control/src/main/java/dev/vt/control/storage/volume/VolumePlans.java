package dev.vt.control.storage.volume;

import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.PlannedVolume.Desired;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;

/** What a node should have of volumes: all whose home it is, until it says that the bytes are gone. */
public final class VolumePlans {
    private VolumePlans() {}

    /**
     * By volume id; within the caller's transaction.
     *
     * @param snapshots that stay, by volume id
     */
    public static List<PlannedVolume> of(Handle handle, String nodeId, Map<String, List<String>> snapshots) {
        return handle.createQuery(
                        "SELECT * FROM volumes WHERE home_node_id = :node AND status <> 'deleted' ORDER BY id")
                .bind("node", nodeId)
                .map((row, context) -> planned(row, snapshots))
                .list();
    }

    private static PlannedVolume planned(ResultSet row, Map<String, List<String>> snapshots) throws SQLException {
        Volume volume = Volume.of(row, null);
        VolumeDefinition definition = volume.definition();
        return new PlannedVolume(
                volume.id(),
                volume.generation(),
                definition.pool(),
                definition.sizeBytes(),
                definition.filesystem(),
                definition.fsUuid(),
                desired(volume),
                snapshots.getOrDefault(volume.id(), List.of()));
    }

    /** A volume that its node had once is never made again: its absence is told, not mended (ST10). */
    private static Desired desired(Volume volume) {
        if (volume.status() == VolumeStatus.DELETING) {
            return Desired.DELETED;
        }
        if (volume.made()) {
            return Desired.PRESENT;
        }
        return volume.definition().restoreId() == null ? Desired.CREATE : Desired.RESTORE;
    }
}
