package dev.vt.control.network.policy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.AggregateKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;

/** A policy as the view shows it. */
record NetworkPolicy(AggregateRow row, Opening opening) {
    /**
     * What it allows.
     *
     * @param port of TCP
     */
    record Opening(String fromEnvId, String toEnvId, int port) {}

    static NetworkPolicy of(ResultSet row) throws SQLException {
        AggregateRow common = AggregateRow.of(row);
        return new NetworkPolicy(
                common,
                new Opening(row.getString("from_env_id"), Objects.requireNonNull(common.envId()), row.getInt("port")));
    }

    static AggregateKey key(String id) {
        return new AggregateKey("network_policy", id);
    }

    AggregateKey key() {
        return key(row.id());
    }

    NetworkPolicyState state() {
        return row.deleted() ? new NetworkPolicyState.Gone() : new NetworkPolicyState.Live(opening);
    }

    ObjectNode json() {
        return row.json()
                .put("from_env_id", opening.fromEnvId())
                .put("to_env_id", opening.toEnvId())
                .put("port", opening.port());
    }
}
