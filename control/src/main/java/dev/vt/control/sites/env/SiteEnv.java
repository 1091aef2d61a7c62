package dev.vt.control.sites.env;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.http.Location;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.overview.Subject;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.control.sites.site.SiteState;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** An environment of a site. */
public record SiteEnv(
        @JsonUnwrapped AggregateRow row,
        String name,
        EnvKind kind,
        SiteState state,
        @Schema.Id String siteId,
        String siteName,
        @Schema.Id String hostId,

        @Doc("The environment from which this one was copied.") @Schema.Id @Nullable
        String sourceEnvId,

        @Doc("The address of WordPress: the primary domain if there is one, otherwise the preview hostname.")
        String url,

        @Nullable String previewHostname,
        @Nullable String primaryDomain,

        @Doc("Absent until the creation has succeeded.") @Schema.Id @Nullable
        String currentReleaseId,

        EnvSettings settings,

        @Doc("Whether the settings have yet to be applied to the host.")
        boolean settingsPending,

        @Doc("When a clone is deleted.") @Nullable Instant expiresAt)
        implements Resource {
    private static final AggregateTable TABLE = AggregateTable.of(
                    "site_envs",
                    "name text COLLATE \"C\" NOT NULL",
                    "kind text COLLATE \"C\" NOT NULL",
                    "state text COLLATE \"C\" NOT NULL",
                    "site_id text COLLATE \"C\" NOT NULL",
                    "site_name text COLLATE \"C\" NOT NULL",
                    "host_id text COLLATE \"C\" NOT NULL",
                    "source_env_id text COLLATE \"C\"",
                    "url text NOT NULL",
                    "preview_hostname text COLLATE \"C\"",
                    "primary_domain text COLLATE \"C\"",
                    "current_release_id text COLLATE \"C\"",
                    "settings text NOT NULL",
                    "settings_pending boolean NOT NULL",
                    "expires_at timestamptz")
            .indexedBy("site_id, name");

    public static final ResourceType<SiteEnv> TYPE =
            new ResourceType<>("site_env", "senv", Scope.ORG, TABLE, SiteEnv::of, SiteEnv.class);

    static SiteEnv of(ResultSet row) throws SQLException {
        return new SiteEnv(
                AggregateRow.of(row),
                row.getString("name"),
                JsonColumns.constant(row, "kind", EnvKind.class),
                JsonColumns.constant(row, "state", SiteState.class),
                row.getString("site_id"),
                row.getString("site_name"),
                row.getString("host_id"),
                row.getString("source_env_id"),
                row.getString("url"),
                row.getString("preview_hostname"),
                row.getString("primary_domain"),
                row.getString("current_release_id"),
                JsonColumns.read(row, "settings", EnvSettings.class),
                row.getBoolean("settings_pending"),
                AggregateRow.nullableInstant(row, "expires_at"));
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    public Location location() {
        return new Location(row.owner(), siteId);
    }

    public String orgId() {
        return requireNonNull(row.orgId());
    }

    /** Returns the name on the command line: {@code shop} for production, otherwise {@code shop/staging}. */
    public String label() {
        return kind == EnvKind.PRODUCTION ? siteName : siteName + "/" + name;
    }

    public Subject subject() {
        return new Subject(Subject.Kind.SITE_ENV, id(), label(), row.owner());
    }

    /** Whether its creation has succeeded, so that WordPress is installed. */
    public boolean installed() {
        return currentReleaseId != null;
    }
}
