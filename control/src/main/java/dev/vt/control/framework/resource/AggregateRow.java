package dev.vt.control.framework.resource;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.Json;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import org.jspecify.annotations.Nullable;

/** The columns that every row of a core view has. All but {@code lastEventId} are also the common fields of a resource in the API. */
@JsonPropertyOrder({"id", "org_id", "project_id", "app_id", "env_id", "created_at", "updated_at", "deleted_at"})
public record AggregateRow(
        @Schema.Id String id,
        @Schema.Id @Nullable String orgId,
        @Schema.Id @Nullable String projectId,
        @Schema.Id @Nullable String appId,
        @Schema.Id @Nullable String envId,
        @Range(min = 1) int resourceVersion,
        Instant createdAt,
        Instant updatedAt,
        @Nullable Instant deletedAt,
        @JsonIgnore long lastEventId) {
    public static AggregateRow of(ResultSet row) throws SQLException {
        return new AggregateRow(
                row.getString("id"),
                row.getString("org_id"),
                row.getString("project_id"),
                row.getString("app_id"),
                row.getString("env_id"),
                row.getInt("resource_version"),
                instant(row, "created_at"),
                instant(row, "updated_at"),
                nullableInstant(row, "deleted_at"),
                row.getLong("last_event_id"));
    }

    public Owner owner() {
        return new Owner(orgId, projectId, appId, envId);
    }

    public boolean deleted() {
        return deletedAt != null;
    }

    /** Returns the common fields, for a resource that builds its JSON by hand. An owner id that is the row's own id is omitted. */
    public ObjectNode json() {
        ObjectNode out = Json.object();
        out.put("id", id);
        putIfPresent(out, "org_id", orgId);
        putIfPresent(out, "project_id", projectId);
        putIfPresent(out, "app_id", appId);
        putIfPresent(out, "env_id", envId);
        out.put("created_at", createdAt.toString());
        out.put("updated_at", updatedAt.toString());
        if (deletedAt != null) {
            out.put("deleted_at", deletedAt.toString());
        }
        out.put("resource_version", resourceVersion);
        return out;
    }

    private void putIfPresent(ObjectNode out, String name, @Nullable String value) {
        if (value != null && !value.equals(id)) {
            out.put(name, value);
        }
    }

    public static Instant instant(ResultSet row, String column) throws SQLException {
        return row.getObject(column, OffsetDateTime.class).toInstant();
    }

    public static @Nullable Instant nullableInstant(ResultSet row, String column) throws SQLException {
        OffsetDateTime value = row.getObject(column, OffsetDateTime.class);
        return value == null ? null : value.toInstant();
    }
}
