package dev.vt.control.sites.domain;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;

/** A hostname of a site environment. */
public record SiteDomain(
        @JsonUnwrapped AggregateRow row,
        String hostname,
        @Schema.Id String siteEnvId,

        @Doc("Whether it becomes the primary domain as soon as it is ready.")
        boolean primaryRequested,

        DomainStatus status)
        implements Resource {
    private static final AggregateTable TABLE = AggregateTable.of(
                    "site_domains",
                    "hostname text COLLATE \"C\" NOT NULL",
                    "site_env_id text COLLATE \"C\" NOT NULL",
                    "primary_requested boolean NOT NULL",
                    "status text NOT NULL")
            .indexedBy("site_env_id, hostname");

    public static final ResourceType<SiteDomain> TYPE =
            new ResourceType<>("site_domain", "sdom", Scope.ORG, TABLE, SiteDomain::of, SiteDomain.class);

    static SiteDomain of(ResultSet row) throws SQLException {
        return new SiteDomain(
                AggregateRow.of(row),
                row.getString("hostname"),
                row.getString("site_env_id"),
                row.getBoolean("primary_requested"),
                JsonColumns.read(row, "status", DomainStatus.class));
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    @Override
    public String name() {
        return hostname;
    }
}
