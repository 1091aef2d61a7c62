package dev.vt.control.cluster.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.kernel.Json;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A row of the {@code config_revisions} view.
 *
 * @param setKeys null if the revision does not store them; see {@link SetKeys}
 * @param toRevision the revision that it restores, or null
 * @param eventId the event that created it
 */
record ConfigRevision(
        long revision,
        ObjectNode document,
        List<String> changedKeys,
        @Nullable List<String> setKeys,
        @Nullable String comment,
        @Nullable Long toRevision,
        String authorType,
        String authorId,
        Instant createdAt,
        long eventId) {
    /** Returns revision 0, which is not stored: this version's defaults. */
    static ConfigRevision defaults(Instant clusterCreatedAt) {
        return new ConfigRevision(
                0,
                ConfigState.initial().document(),
                List.of(),
                List.of(),
                null,
                null,
                "system",
                "defaults",
                clusterCreatedAt,
                0);
    }

    static ConfigRevision of(ResultSet row) throws SQLException {
        long to = row.getLong("to_revision");
        Long toRevision = row.wasNull() ? null : to;
        String setKeys = row.getString("set_keys");
        return new ConfigRevision(
                row.getLong("revision"),
                (ObjectNode) Json.parse(row.getString("document")),
                paths(row.getString("changed_keys")),
                setKeys == null ? null : paths(setKeys),
                row.getString("comment"),
                toRevision,
                row.getString("author_type"),
                row.getString("author_id"),
                AggregateRow.instant(row, "created_at"),
                row.getLong("last_event_id"));
    }

    private static List<String> paths(String json) {
        return Json.parse(json).valueStream().map(JsonNode::textValue).toList();
    }

    /** Returns the JSON form without the document, for lists. */
    ObjectNode summary() {
        ObjectNode out = Json.object().put("revision", revision).put("comment", comment);
        out.put("to_revision", toRevision);
        out.put("author_type", authorType).put("author_id", authorId);
        out.put("created_at", createdAt.toString()).put("event_id", eventId);
        out.set("changed_keys", Json.toTree(changedKeys));
        return out;
    }

    ObjectNode json() {
        ObjectNode out = summary();
        out.set("document", document);
        return out;
    }
}
