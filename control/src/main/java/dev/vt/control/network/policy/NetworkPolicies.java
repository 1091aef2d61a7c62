package dev.vt.control.network.policy;

import dev.vt.api.node.NodeNetwork.Allowance;
import dev.vt.control.apps.env.Env;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Edit;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Precondition;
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

    /** Adds a policy to the draft, unless an equal one exists. Returns the id of a new policy. */
    public Optional<String> allow(Draft draft, Env from, Env to, int port) {
        draft.id("env", to.id());
        Optional<NetworkPolicy> existing = find(from.id(), to.id(), port);
        if (existing.isPresent()) {
            draft.id(NetworkPolicy.TYPE.name(), existing.get().id())
                    .resource(existing.get().id());
            return Optional.empty();
        }
        Edit<NetworkPolicyEvent> edit = NetworkPolicy.TYPE
                .add(draft, NetworkPolicyEvent.CODEC, to.owner(), NetworkPolicy.describe(from.name(), to.name(), port))
                .requireAlive(to.key())
                .requireAlive(from.key());
        draft.ignoreIfMatch()
                .race(new Precondition.Claim("network_policy:" + to.id(), from.id() + ":" + port, edit.key()));
        edit.create(new NetworkPolicyEvent.Created(from.id(), to.id(), port));
        return Optional.of(edit.key().id());
    }

    /** Adds the deletion of a policy to the draft, if it exists. */
    public void revoke(Draft draft, String fromEnvId, String toEnvId, int port) {
        find(fromEnvId, toEnvId, port)
                .ifPresent(policy -> NetworkPolicy.TYPE
                        .edit(draft, NetworkPolicyEvent.CODEC, policy)
                        .delete(new NetworkPolicyEvent.Deleted()));
    }

    /** Returns the environment that a policy admits, if the policy exists and is for this port. */
    public Optional<String> sourceOf(String id, int port) {
        return select("id = ? AND port = ? AND deleted_at IS NULL", id, port).stream()
                .findFirst()
                .map(NetworkPolicy::fromEnvId);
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
