package dev.vt.control.sites.uptime;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.resource.AggregateRow;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A period in which a site was down. */
@Ref("SiteOutage")
record Outage(
        String site,
        @Doc("The time of the first failed check.") Instant startedAt,
        @Nullable Instant endedAt,

        @Doc("Whether it ended with a check that passed. Turning the check off ends it too.")
        boolean recovered,

        String cause) {

    static Outage of(ResultSet row) throws SQLException {
        return new Outage(
                row.getString("site"),
                AggregateRow.instant(row, "started_at"),
                AggregateRow.nullableInstant(row, "ended_at"),
                row.getBoolean("recovered"),
                row.getString("cause"));
    }
}
