package dev.vt.control.network.policy;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.Scope;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;

/** A rule that lets instances of one environment connect to a TCP port of another. It belongs to the target environment. */
record NetworkPolicy(
        @JsonUnwrapped AggregateRow row,
        @Schema.Id String fromEnvId,
        @Schema.Id String toEnvId,
        @Range(min = 1, max = 65_535) int port)
        implements Resource {
    static final ResourceType<NetworkPolicy> TYPE = new ResourceType<>(
            "network_policy",
            "npol",
            Scope.ENV,
            AggregateTable.of("network_policies", "from_env_id text COLLATE \"C\" NOT NULL", "port integer NOT NULL")
                    .indexedBy("env_id")
                    .indexedBy("from_env_id"),
            NetworkPolicy::of,
            NetworkPolicy.class);

    static NetworkPolicy of(ResultSet row) throws SQLException {
        return new NetworkPolicy(
                AggregateRow.of(row), row.getString("from_env_id"), row.getString("env_id"), row.getInt("port"));
    }

    static String describe(String from, String to, int port) {
        return from + " -> " + to + ":" + port;
    }

    @Override
    public AggregateKey key() {
        return TYPE.key(id());
    }

    @Override
    public String name() {
        return describe(fromEnvId, toEnvId, port);
    }
}
