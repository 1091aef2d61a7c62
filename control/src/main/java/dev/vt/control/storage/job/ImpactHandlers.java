package dev.vt.control.storage.job;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.kernel.Json;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The HTTP endpoint that lists the volumes that would be lost with a node, each with its latest backup. */
final class ImpactHandlers {
    private static final int MOST = 1000;

    private final StateReader state;
    private final Clock clock;

    ImpactHandlers(StateReader state, Clock clock) {
        this.state = state;
        this.clock = clock;
    }

    List<Endpoint> endpoints() {
        return List.of(Endpoint.get(
                "node_impact.get", "/v1/nodes/{node_id}/impact", Access.operator("cluster:read"), this::impact));
    }

    private Reply impact(Call call) {
        String nodeId = call.pathParameter("node_id");
        return state.read(handle -> {
            boolean known = handle.createQuery("SELECT EXISTS (SELECT 1 FROM nodes WHERE id = :id)")
                    .bind("id", nodeId)
                    .mapTo(Boolean.class)
                    .one();
            if (!known) {
                throw Refusals.notFound();
            }
            ObjectNode out = Json.object().put("node_id", nodeId);
            ArrayNode volumes = out.putArray("volumes");
            handle.createQuery("""
                            SELECT v.id, v.org_id, v.env_id, v.name, v.size_bytes, v.status, a.process_type, b.id AS backup_id,
                              b.created_at AS backup_at
                            FROM volumes v
                              LEFT JOIN attachments a ON a.volume_id = v.id AND a.deleted_at IS NULL
                              LEFT JOIN LATERAL (SELECT id, created_at FROM backups WHERE volume_id = v.id
                                AND status = 'succeeded' AND deleted_at IS NULL ORDER BY created_at DESC, id DESC LIMIT 1) b
                                ON true
                            WHERE v.home_node_id = :node AND v.status <> 'deleted' AND v.deleted_at IS NULL
                            ORDER BY v.id LIMIT :most""")
                    .bind("node", nodeId)
                    .bind("most", MOST)
                    .map((row, context) -> volume(row))
                    .forEach(volumes::add);
            return Reply.ok(out);
        });
    }

    /** A backup holds the data as of its start, so its age is the potential data loss. */
    private ObjectNode volume(ResultSet row) throws SQLException {
        Instant at = AggregateRow.nullableInstant(row, "backup_at");
        return Json.object()
                .put("volume_id", row.getString("id"))
                .put("org_id", row.getString("org_id"))
                .put("env_id", row.getString("env_id"))
                .put("name", row.getString("name"))
                .put("size_bytes", row.getLong("size_bytes"))
                .put("status", row.getString("status"))
                .put("process_type", row.getString("process_type"))
                .put("last_backup_id", row.getString("backup_id"))
                .put("last_backup_at", at == null ? null : at.toString())
                .put(
                        "loss_seconds",
                        at == null
                                ? null
                                : Math.max(
                                        0, Duration.between(at, clock.instant()).toSeconds()));
    }
}
