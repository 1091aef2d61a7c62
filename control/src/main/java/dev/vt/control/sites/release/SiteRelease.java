package dev.vt.control.sites.release;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One version of the code of a site environment. */
public record SiteRelease(
        @JsonUnwrapped AggregateRow row,
        @Schema.Id String siteId,
        @Schema.Id String siteEnvId,
        ReleaseKind kind,
        ReleaseSource source,

        @Doc("The release that was current when this one was built.") @Schema.Id @Nullable
        String previousReleaseId,

        @Doc("Whether the release changed the database schema, under a write pause.")
        boolean migrated,

        @Doc("Whether its files are on the host, so that a rollback can select it.")
        boolean retained,

        @Doc("The result of the latest health check.") boolean healthy,
        Instant checkedAt,
        @JsonUnwrapped History history)
        implements Resource {
    /** The findings of the latest check, and the latest entries of the timeline. */
    public record History(
            List<HealthFinding> findings,
            @Doc("Oldest first; at most 20 entries.") List<TimelineEntry> timeline) {
        private static final int MAX_ENTRIES = 20;

        History with(TimelineEntry entry) {
            return new History(
                    findings,
                    Stream.concat(timeline.stream().skip(timeline.size() < MAX_ENTRIES ? 0 : 1), Stream.of(entry))
                            .toList());
        }
    }

    private static final AggregateTable TABLE = AggregateTable.of(
                    "site_releases",
                    "site_id text COLLATE \"C\" NOT NULL",
                    "site_env_id text COLLATE \"C\" NOT NULL",
                    "kind text COLLATE \"C\" NOT NULL",
                    "source text NOT NULL",
                    "previous_release_id text COLLATE \"C\"",
                    "migrated boolean NOT NULL",
                    "retained boolean NOT NULL",
                    "healthy boolean NOT NULL",
                    "checked_at timestamptz NOT NULL",
                    "history text NOT NULL")
            .indexedBy("site_env_id, id");

    public static final ResourceType<SiteRelease> TYPE = new ResourceType<>(
            "site_release", SiteEnvs.RELEASE_PREFIX, Scope.ORG, TABLE, SiteRelease::of, SiteRelease.class);

    static SiteRelease of(ResultSet row) throws SQLException {
        return new SiteRelease(
                AggregateRow.of(row),
                row.getString("site_id"),
                row.getString("site_env_id"),
                JsonColumns.constant(row, "kind", ReleaseKind.class),
                JsonColumns.read(row, "source", ReleaseSource.class),
                row.getString("previous_release_id"),
                row.getBoolean("migrated"),
                row.getBoolean("retained"),
                row.getBoolean("healthy"),
                requireNonNull(AggregateRow.nullableInstant(row, "checked_at")),
                JsonColumns.read(row, "history", History.class));
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    @Override
    public String name() {
        return id();
    }
}
