package dev.vt.control.deploy.rollout;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.Json;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A row of the {@code deploys} view.
 *
 * @param processTypes all affected process types, including removed ones; sorted
 * @param previous the previous release of each process type that had one
 * @param gate null if the deploy has no release command
 * @param applied whether the deploy has set its desired releases
 */
public record Deploy(
        AggregateRow row,
        String kind,
        String releaseId,
        List<String> processTypes,
        String strategy,
        String planHash,
        SortedMap<String, String> previous,
        DeployStatus status,
        @Nullable String reasonCode,
        @Nullable String detail,
        @Nullable String message,
        @Nullable DeployGate gate,
        boolean applied) {
    public Deploy {
        processTypes = List.copyOf(processTypes);
        previous = new TreeMap<>(previous);
    }

    public static Deploy of(ResultSet row) throws SQLException {
        String gate = row.getString("gate");
        SortedMap<String, String> previous = new TreeMap<>();
        Json.parse(row.getString("previous"))
                .forEachEntry((process, release) -> previous.put(process, release.asText()));
        return new Deploy(
                AggregateRow.of(row),
                row.getString("kind"),
                row.getString("release_id"),
                List.of(Json.convert(Json.parse(row.getString("process_types")), String[].class)),
                row.getString("strategy"),
                row.getString("plan_hash"),
                previous,
                DeployStatus.of(row.getString("status")),
                row.getString("reason_code"),
                row.getString("detail"),
                row.getString("message"),
                gate == null ? null : Json.convert(Json.parse(gate), DeployGate.class),
                row.getBoolean("applied"));
    }

    public String id() {
        return row.id();
    }

    public AggregateKey key() {
        return key(row.id());
    }

    static AggregateKey key(String id) {
        return new AggregateKey("deploy", id);
    }

    /** Whether the deploy is waiting for its release command. */
    boolean gated() {
        return !applied && !status.isFinal();
    }

    Owner owner() {
        return new Owner(row.orgId(), row.projectId(), row.appId(), row.envId());
    }

    DeployState state() {
        return new DeployState.Started(status);
    }

    ObjectNode json() {
        ObjectNode out = row.json().put("kind", kind).put("release_id", releaseId);
        ArrayNode names = out.putArray("process_types");
        processTypes.forEach(names::add);
        out.put("strategy", strategy).put("plan_hash", planHash);
        ObjectNode before = out.putObject("previous");
        previous.forEach(before::put);
        out.put("status", status.text());
        if (gate != null) {
            out.put("release_task_id", gate.taskId());
        }
        if (reasonCode != null) {
            out.put("reason_code", reasonCode);
        }
        if (detail != null) {
            out.put("detail", detail);
        }
        if (message != null) {
            out.put("message", message);
        }
        return out;
    }
}
