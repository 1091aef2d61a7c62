package dev.vt.control.apps.env;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * An environment as the view shows it.
 *
 * @param logDays how long nodes keep lines, also after their instance (exec-and-logs.md §7)
 * @param logRedaction whether they take values of secrets out of them (LG16)
 */
public record Env(AggregateRow row, String name, boolean guarded, int logDays, boolean logRedaction) {
    static final int LOG_DAYS = 7;
    static final int MAX_LOG_DAYS = 30;

    static Env of(ResultSet row) throws SQLException {
        return new Env(
                AggregateRow.of(row),
                row.getString("name"),
                row.getBoolean("protected"),
                row.getInt("log_days"),
                row.getBoolean("log_redaction"));
    }

    public String id() {
        return row.id();
    }

    public AggregateKey key() {
        return key(row.id());
    }

    static AggregateKey key(String id) {
        return new AggregateKey("env", id);
    }

    /** Of the environment's events, and of what is below it. */
    public Owner owner() {
        return new Owner(row.orgId(), row.projectId(), row.appId(), row.id());
    }

    EnvState state() {
        return row.deleted() ? new EnvState.Gone() : new EnvState.Live(name, guarded, logDays, logRedaction);
    }

    ObjectNode json() {
        return row.json()
                .put("name", name)
                .put("protected", guarded)
                .put("log_days", logDays)
                .put("log_redaction", logRedaction);
    }
}
