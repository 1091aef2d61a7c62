package dev.vt.control.storage.volume;

import dev.vt.api.node.WorkloadSpec;
import dev.vt.control.compute.instance.EnvSelection;
import dev.vt.control.compute.instance.VolumeLookup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** Answers placement's queries on volumes and attachments. Stateless. */
public final class PlacementVolumes implements VolumeLookup {
    @Override
    public List<Attached> attached(Handle handle) {
        return handle.createQuery("""
                        SELECT v.id, v.home_node_id, v.made AND v.status NOT IN ('error', 'creating'), a.held
                        FROM volumes v JOIN attachments a ON a.volume_id = v.id AND a.deleted_at IS NULL
                        WHERE v.deleted_at IS NULL ORDER BY v.id""")
                .map((row, context) ->
                        new Attached(row.getString(1), row.getString(2), row.getBoolean(3), row.getBoolean(4)))
                .list();
    }

    @Override
    public Map<String, List<WorkloadSpec.Mount>> mounts(Handle handle, EnvSelection envs) {
        Map<String, List<WorkloadSpec.Mount>> out = new HashMap<>();
        envs.bind(handle.createQuery("""
                        SELECT a.env_id, a.process_type, a.volume_id, a.mount_path, a.read_only, v.fs_uuid
                        FROM attachments a JOIN volumes v ON v.id = a.volume_id
                        WHERE a.deleted_at IS NULL AND (:all OR a.env_id = ANY(:envs)) ORDER BY a.volume_id"""))
                .map((row, context) -> out.computeIfAbsent(
                                row.getString(1) + "/" + row.getString(2), key -> new ArrayList<>())
                        .add(new WorkloadSpec.Mount(
                                row.getString(3), row.getString(4), row.getBoolean(5), row.getString(6))))
                .list();
        return out;
    }

    @Override
    public Optional<String> processType(Handle handle, String attachmentId) {
        return handle.createQuery("SELECT process_type FROM attachments WHERE id = :id")
                .bind("id", attachmentId)
                .mapTo(String.class)
                .findOne();
    }
}
