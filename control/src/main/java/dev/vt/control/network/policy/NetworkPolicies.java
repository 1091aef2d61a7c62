package dev.vt.control.network.policy;

import dev.vt.api.node.NodeNetwork.Allowance;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.StateReader;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** Looks up network policies. Thread-safe. */
public final class NetworkPolicies extends ResourceQueries<NetworkPolicy> {

    public NetworkPolicies(StateReader state) {
        super(state, NetworkPolicy.TYPE);
    }

    /** Returns the policies from or to any of these environments, sorted by source, target and port. Runs in the caller's transaction. */
    public static List<Allowance> around(Handle handle, List<String> envIds) {
        return envIds.isEmpty()
                ? List.of()
                : handle
                        .createQuery("""
                                SELECT * FROM network_policies
                                WHERE deleted_at IS NULL AND (env_id IN (<envs>) OR from_env_id IN (<envs>))
                                ORDER BY from_env_id, env_id, port""")
                        .bindList("envs", envIds)
                        .map((row, context) -> NetworkPolicy.of(row))
                        .list()
                        .stream()
                        .map(policy -> new Allowance(policy.fromEnvId(), policy.toEnvId(), policy.port()))
                        .toList();
    }

    /** Returns the live policy with these environments and this port. */
    Optional<NetworkPolicy> find(String fromEnvId, String toEnvId, int port) {
        return state.read(handle -> handle.createQuery("""
                        SELECT * FROM network_policies WHERE deleted_at IS NULL
                          AND env_id = :to AND from_env_id = :from AND port = :port""")
                .bind("to", toEnvId)
                .bind("from", fromEnvId)
                .bind("port", port)
                .map((row, context) -> NetworkPolicy.of(row))
                .findFirst());
    }
}
