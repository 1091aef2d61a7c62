package dev.vt.control.network.policy;

import dev.vt.api.node.NodeNetwork.Allowance;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.StateReader;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** What other nouns may know of policies. Thread-safe. */
public final class NetworkPolicies {
    private final StateReader state;

    public NetworkPolicies(StateReader state) {
        this.state = state;
    }

    /** Those from or to one of these environments, in their order; within the caller's read. */
    public static List<Allowance> around(Handle handle, List<String> envIds) {
        return envIds.isEmpty()
                ? List.of()
                : handle
                        .createQuery("""
                                SELECT * FROM network_policies
                                WHERE deleted_at IS NULL AND (env_id IN (<envs>) OR from_env_id IN (<envs>))
                                ORDER BY from_env_id, env_id, port""")
                        .bindList("envs", envIds)
                        .map((row, context) -> NetworkPolicy.of(row).opening())
                        .list()
                        .stream()
                        .map(opening -> new Allowance(opening.fromEnvId(), opening.toEnvId(), opening.port()))
                        .toList();
    }

    /** Also one that was deleted. */
    Optional<NetworkPolicy> find(OrgScope org, String id) {
        return state.read(
                handle -> handle.createQuery("SELECT * FROM network_policies WHERE org_id = :org AND id = :id")
                        .bind("org", org.orgId())
                        .bind("id", id)
                        .map((row, context) -> NetworkPolicy.of(row))
                        .findOne());
    }

    /** The one that says exactly this. */
    Optional<NetworkPolicy> find(NetworkPolicy.Opening opening) {
        return state.read(handle -> handle.createQuery("""
                        SELECT * FROM network_policies WHERE deleted_at IS NULL
                          AND env_id = :to AND from_env_id = :from AND port = :port""")
                .bind("to", opening.toEnvId())
                .bind("from", opening.fromEnvId())
                .bind("port", opening.port())
                .map((row, context) -> NetworkPolicy.of(row))
                .findFirst());
    }
}
