package dev.vt.control.network.policy;

import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.env.Protection;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.List;

/** Serves the network policy endpoints. */
public final class NetworkPolicyFeature extends ResourceFeature<NetworkPolicy, NetworkPolicyEvent> {
    /** The body of a create request. */
    record Create(
            @Schema.Id("env") String fromEnvId,
            @Range(min = 1, max = 65_535) int port) {}

    private static final String PATH = "/v1/orgs/{org_id}/envs/{env_id}/network-policies";
    private static final String ITEM = "/v1/orgs/{org_id}/network-policies/{network_policy_id}";
    private static final Access READ = Access.org("routes:read");
    private static final Access WRITE = Access.org("routes:write");

    private final Envs envs;
    private final NetworkPolicies policies;

    public NetworkPolicyFeature(ServerContext context, Envs envs) {
        super(context, NetworkPolicy.TYPE, NetworkPolicyEvent.CODEC, new NetworkPolicyProjection());
        this.envs = envs;
        this.policies = new NetworkPolicies(context.state());
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                list("List the network policies from and to an environment", PATH, READ, this::fromAndTo),
                create(
                                "Allow another environment of the org to connect to a TCP port of this one",
                                PATH,
                                WRITE,
                                Create.class,
                                this::onCreate)
                        .audited(),
                get("Get a network policy", ITEM, READ),
                delete("Delete a network policy and close its open connections", ITEM, WRITE, this::onDelete)
                        .audited());
    }

    private Env env(Call call) {
        return envs.require(call.org(), call.pathParameter("env_id"));
    }

    private ListQuery fromAndTo(Call call) {
        return ListQuery.of("(SELECT * FROM network_policies WHERE env_id = :env OR from_env_id = :env) AS policies")
                .bind("env", env(call).id());
    }

    /** If an equal policy exists, the response shows it and nothing changes. */
    private void onCreate(Call call, Draft draft, Create body) {
        Env to = env(call);
        Env from = envs.require(call.org(), body.fromEnvId());
        Protection.requireAdmin(call, to, "opening a port to another environment");
        if (from.id().equals(to.id())) {
            draft.refuse(Problem.of(ErrorCode.INVALID_ARGUMENT, "an environment needs no policy to reach itself"));
            return;
        }
        policies.allow(draft, from, to, body.port())
                .ifPresent(id -> Audit.allowed(draft, call, "network_policies.create", id));
    }

    private void onDelete(Call call, Draft draft, NetworkPolicy policy) {
        Env to = envs.find(call.org(), policy.toEnvId()).orElseThrow(Refusals::notFound);
        Protection.requireAdmin(call, to, "deleting a network policy");
        envs.find(call.org(), policy.fromEnvId())
                .ifPresent(from -> Protection.requireAdmin(call, from, "deleting a network policy"));
        draft.id("env", to.id());
        String shown = NetworkPolicy.describe(policy.fromEnvId(), to.name(), policy.port());
        if (edit(draft, policy).shownAs(shown).delete(new NetworkPolicyEvent.Deleted())) {
            Audit.allowed(draft, call, "network_policies.delete", policy.id());
        }
    }
}
