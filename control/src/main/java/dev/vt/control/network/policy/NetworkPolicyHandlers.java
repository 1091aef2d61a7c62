package dev.vt.control.network.policy;

import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.env.Protection;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.ResourceReader;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.network.policy.NetworkPolicy.Opening;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** HTTP: parse, dispatch, view. */
final class NetworkPolicyHandlers {
    /** Body of a creation. */
    record Create(@Nullable String fromEnvId, @Nullable Integer port) {}

    private static final String PATH = "/v1/orgs/{org_id}/envs/{env_id}/network-policies";
    private static final String ITEM = "/v1/orgs/{org_id}/network-policies/{network_policy_id}";
    private static final int MAX_PORTS = 65_535;

    private final Mutations mutations;
    private final StateReader state;
    private final Envs envs;
    private final NetworkPolicies policies;

    NetworkPolicyHandlers(Mutations mutations, StateReader state, Envs envs, NetworkPolicies policies) {
        this.mutations = mutations;
        this.state = state;
        this.envs = envs;
        this.policies = policies;
    }

    List<Endpoint> endpoints() {
        Access read = Access.org("routes:read");
        Access write = Access.org("routes:write");
        return List.of(
                Endpoint.list("network_policies.list", PATH, read, Set.of(), this::list),
                Endpoint.post("network_policies.create", PATH, write, this::create)
                        .audited(),
                Endpoint.get("network_policies.get", ITEM, read, this::get),
                Endpoint.delete("network_policies.delete", ITEM, write, this::delete)
                        .audited());
    }

    /** Both ways: who may come, and where this environment may go. */
    private Reply list(Call call) {
        Env env = envs.require(call.org(), call.pathParameter("env_id"));
        return state.read(handle -> ListQuery.of(
                        "(SELECT * FROM network_policies WHERE env_id = :env OR from_env_id = :env) AS policies")
                .bind("env", env.id())
                .in(call.org())
                .live()
                .page(call, handle, (row, context) -> NetworkPolicy.of(row).json()));
    }

    private Reply get(Call call) {
        NetworkPolicy policy = find(call);
        if (policy.row().deleted()) {
            throw Refusals.deleted();
        }
        return Reply.resource(policy.json());
    }

    /** What is open already is not opened again. */
    private Reply create(Call call) {
        Create body = call.body(Create.class);
        Integer port = body.port();
        new Checks()
                .id("/from_env_id", body.fromEnvId(), "env")
                .between("/port", port == null ? null : port.longValue(), 1, MAX_PORTS)
                .done();
        return mutations.run(
                call,
                draft -> {
                    Env to = envs.require(call.org(), call.pathParameter("env_id"));
                    Env from = envs.require(call.org(), Objects.requireNonNull(body.fromEnvId()));
                    Protection.requireAdmin(call, to, "opening a port to another environment");
                    Opening opening = new Opening(from.id(), to.id(), Objects.requireNonNull(port));
                    Optional<NetworkPolicy> known = policies.find(opening);
                    String id = known.map(policy -> policy.row().id()).orElseGet(() -> draft.newId("npol"));
                    draft.id("env", to.id()).id("network_policy", id).resource(id);
                    boolean accepted = draft.decided(
                            NetworkPolicyDecider.decide(
                                    known.map(NetworkPolicy::state).orElse(new NetworkPolicyState.Absent()),
                                    new NetworkPolicyCommand.Create(opening)),
                            event -> new NewEvent(NetworkPolicy.key(id), event.type(), to.owner(), event.payload()));
                    if (accepted) {
                        draft.expect(NetworkPolicy.key(id), 0)
                                .require(
                                        new Precondition.Alive(to.key()),
                                        ErrorCode.NOT_FOUND,
                                        "the environment is gone")
                                .require(
                                        new Precondition.Alive(from.key()),
                                        ErrorCode.NOT_FOUND,
                                        "the environment is gone")
                                .race(new Precondition.Claim(
                                        "network_policy:" + to.id(), from.id() + ":" + port, NetworkPolicy.key(id)))
                                .created()
                                .change(Change.create(
                                        "network_policy", id, from.name() + " -> " + to.name() + ":" + port));
                        Audit.allowed(draft, call, "network_policies.create", id);
                    }
                },
                reader(call));
    }

    private Reply delete(Call call) {
        return mutations.run(
                call,
                draft -> {
                    NetworkPolicy policy = find(call);
                    String id = policy.row().id();
                    Env to = envs.find(call.org(), policy.opening().toEnvId()).orElseThrow(Refusals::notFound);
                    Protection.requireAdmin(call, to, "deleting a network policy");
                    envs.find(call.org(), policy.opening().fromEnvId())
                            .ifPresent(from -> Protection.requireAdmin(call, from, "deleting a network policy"));
                    draft.target(policy.key(), policy.row().resourceVersion())
                            .id("env", to.id())
                            .id("network_policy", id);
                    boolean accepted = draft.decided(
                            NetworkPolicyDecider.decide(policy.state(), new NetworkPolicyCommand.Delete()),
                            event -> new NewEvent(policy.key(), event.type(), to.owner(), event.payload()));
                    if (accepted) {
                        draft.require(new Precondition.ReleaseAll(policy.key()))
                                .change(Change.delete(
                                        "network_policy",
                                        id,
                                        policy.opening().fromEnvId() + " -> " + to.name() + ":"
                                                + policy.opening().port()));
                        Audit.allowed(draft, call, "network_policies.delete", id);
                    }
                },
                id -> Optional.empty());
    }

    private NetworkPolicy find(Call call) {
        return policies.find(call.org(), call.pathParameter("network_policy_id"))
                .orElseThrow(Refusals::notFound);
    }

    private ResourceReader reader(Call call) {
        return id -> policies.find(call.org(), id).map(NetworkPolicy::json);
    }
}
