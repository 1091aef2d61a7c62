package dev.vt.control.storage.volume;

import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.PlannedVolume.Desired;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;

/**
 * Builds the volume section of a node plan. It lists every volume whose home is the node, until the node reports it
 * deleted.
 */
public final class VolumePlans {
    private VolumePlans() {}

    /**
     * Returns the planned volumes sorted by id.
     *
     * @param snapshots the snapshots to retain, by volume id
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

    /**
     * A volume that has existed is never created again: if it is missing, the node reports an error instead of
     * supplying an empty one.
     */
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
