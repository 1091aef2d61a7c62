package dev.vt.control.alerts.channel;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.alerts.alert.AlertContent;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.overview.ActiveProblem.Severity;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** A row of the view {@code alert_channels}. */
public record Channel(
        AggregateRow row,
        String name,
        ChannelType type,
        Severity minSeverity,
        String host,
        @Nullable EmailSettings email)
        implements Resource {
    private static final AggregateTable TABLE = AggregateTable.of(
                    "alert_channels",
                    "name text COLLATE \"C\" NOT NULL",
                    "type text NOT NULL",
                    "min_severity text NOT NULL",
                    "host text NOT NULL",
                    "email text")
            .indexedBy("org_id");

    static final ResourceType<Channel> TYPE =
            new ResourceType<>("alert_channel", "achn", Scope.ORG, TABLE, Channel::of, Response.class);

    @Ref("AlertChannel")
    record Response(
            @JsonUnwrapped AggregateRow row,
            String name,
            ChannelType type,

            @Doc("Less severe alerts are not sent. Absent for a heartbeat.") @Nullable
            Severity minSeverity,

            @Doc("The host of the URL, whose rest is secret, or the SMTP server.")
            String host,

            @Nullable EmailSettings email,

            @Doc("Absent until the first attempt.") @Nullable
            ChannelHealth health) {}

    static Channel of(ResultSet row) throws SQLException {
        return new Channel(
                AggregateRow.of(row),
                row.getString("name"),
                JsonColumns.constant(row, "type", ChannelType.class),
                JsonColumns.constant(row, "min_severity", Severity.class),
                row.getString("host"),
                JsonColumns.readNullable(row, "email", EmailSettings.class));
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    @Override
    public Response response() {
        return response(null);
    }

    Response response(@Nullable ChannelHealth health) {
        return new Response(row, name, type, type == ChannelType.HEARTBEAT ? null : minSeverity, host, email, health);
    }

    /** Whether it receives an alert. The alert about its own failure is not sent to it. */
    public boolean wants(AlertContent alert) {
        return type != ChannelType.HEARTBEAT
                && alert.severity().compareTo(minSeverity) <= 0
                && !alert.problems().getFirst().resource().endsWith(":" + id());
    }
}
