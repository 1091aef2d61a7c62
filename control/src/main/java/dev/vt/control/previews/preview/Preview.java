package dev.vt.control.previews.preview;

import static java.util.Objects.requireNonNull;

import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Edit;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A short-lived environment for a branch.
 *
 * @param detail why it has failed or is being deleted
 */
record Preview(
        AggregateRow row,
        String name,
        Revision revision,
        Phase phase,
        @Nullable String detail,
        @Nullable String databaseId)
        implements Resource {
    static final ResourceType<Preview> TYPE = new ResourceType<>(
            "preview",
            "prv",
            Scope.ENV,
            AggregateTable.of(
                            "previews",
                            "name text COLLATE \"C\" NOT NULL",
                            "revision text NOT NULL",
                            "phase text NOT NULL",
                            "detail text",
                            "database_id text")
                    .indexedBy("app_id, name"),
            Preview::of,
            PreviewResponse.class);

    enum Phase {
        PREPARING,
        /** The deploy of its revision was started. */
        STARTED,
        FAILED,
        DELETING
    }

    /** What the last accepted update asked for. */
    record Revision(
            @Schema.Id("rel") String releaseId,
            String url,
            long sequence,
            @Nullable String commit,
            Instant expiresAt) {}

    static Preview of(ResultSet row) throws SQLException {
        return new Preview(
                AggregateRow.of(row),
                row.getString("name"),
                JsonColumns.read(row, "revision", Revision.class),
                JsonColumns.constant(row, "phase", Phase.class),
                row.getString("detail"),
                row.getString("database_id"));
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    OrgScope org() {
        return new OrgScope(requireNonNull(row.orgId()));
    }

    String appId() {
        return requireNonNull(row.appId());
    }

    String envId() {
        return requireNonNull(row.envId());
    }

    Edit<PreviewEvent> edit(Draft draft) {
        return TYPE.edit(draft, PreviewEvent.CODEC, this);
    }
}
