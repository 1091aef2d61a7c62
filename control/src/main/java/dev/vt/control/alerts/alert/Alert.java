package dev.vt.control.alerts.alert;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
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
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A row of the view {@code alerts}. */
public record Alert(
        AggregateRow row,
        String cause,
        AlertContent content,
        @Nullable Instant resolvedAt) implements Resource {
    static final AggregateTable TABLE = AggregateTable.of(
                    "alerts",
                    "state text COLLATE \"C\" NOT NULL",
                    "cause text NOT NULL",
                    "content text NOT NULL",
                    "resolved_at timestamptz")
            .indexedBy("state")
            .indexedBy("org_id");

    static final ResourceType<Alert> TYPE =
            new ResourceType<>("alert", "alrt", Scope.ORG, TABLE, Alert::of, Response.class);

    public enum State {
        OPEN,
        RESOLVED
    }

    /** An alert in the API and in webhooks. */
    @Ref("Alert")
    public record Response(
            @JsonUnwrapped AggregateRow row,
            State state,
            @Doc("That of its most severe problem.") Severity severity,
            String summary,

            @Doc("The most severe comes first. A resolved alert lists the last ones that it had.")
            List<AlertProblem> problems,

            @Doc("The number of further problems, which did not fit.")
            int omitted,

            @Nullable Instant resolvedAt) {}

    static Alert of(ResultSet row) throws SQLException {
        return new Alert(
                AggregateRow.of(row),
                row.getString("cause"),
                JsonColumns.read(row, "content", AlertContent.class),
                AggregateRow.nullableInstant(row, "resolved_at"));
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    @Override
    public String name() {
        return content.summary();
    }

    @Override
    public Response response() {
        return new Response(
                row,
                resolvedAt == null ? State.OPEN : State.RESOLVED,
                content.severity(),
                content.summary(),
                content.problems(),
                content.omitted(),
                resolvedAt);
    }
}
