package dev.vt.control.sites.uptime;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The stored part of a site's uptime check.
 *
 * @param downSince the start of the outage that has not ended
 */
record UptimeCheck(
        @JsonUnwrapped AggregateRow row,
        String siteEnvId,
        boolean enabled,
        @Nullable Instant downSince) implements Resource {
    private static final AggregateTable TABLE = AggregateTable.of(
                    "site_uptime_checks",
                    "site_env_id text COLLATE \"C\" NOT NULL",
                    "enabled boolean NOT NULL DEFAULT true",
                    "down_since timestamptz")
            .indexedBy("site_env_id");

    static final ResourceType<UptimeCheck> TYPE =
            new ResourceType<>("site_uptime", "supt", Scope.ORG, TABLE, UptimeCheck::of, UptimeCheck.class);

    static UptimeCheck of(ResultSet row) throws SQLException {
        return new UptimeCheck(
                AggregateRow.of(row),
                row.getString("site_env_id"),
                row.getBoolean("enabled"),
                AggregateRow.nullableInstant(row, "down_since"));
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
