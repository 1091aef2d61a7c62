package dev.vt.control.apps.env;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.json.Schema.AddedLater;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * An environment of an app, such as {@code prod}.
 *
 * @param guarded whether the environment is protected; see {@link Protection}
 * @param logDays how long nodes retain log lines, even after the instance is deleted
 * @param logRedaction whether nodes remove secret values from log lines
 */
public record Env(
        @JsonUnwrapped AggregateRow row,
        String name,
        @JsonProperty("protected") boolean guarded,
        @AddedLater @Range(min = 1, max = MAX_LOG_DAYS) int logDays,
        @AddedLater boolean logRedaction)
        implements Resource {
    static final int DEFAULT_LOG_DAYS = 7;
    static final int MAX_LOG_DAYS = 30;

    static final ResourceType<Env> TYPE = new ResourceType<>(
            "env",
            "env",
            Scope.APP,
            AggregateTable.of(
                            "envs",
                            "name text COLLATE \"C\" NOT NULL",
                            "protected boolean NOT NULL",
                            "log_days integer NOT NULL",
                            "log_redaction boolean NOT NULL")
                    .indexedBy("app_id, name"),
            Env::of,
            Env.class);

    static Env of(ResultSet row) throws SQLException {
        return new Env(
                AggregateRow.of(row),
                row.getString("name"),
                row.getBoolean("protected"),
                row.getInt("log_days"),
                row.getBoolean("log_redaction"));
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }
}
