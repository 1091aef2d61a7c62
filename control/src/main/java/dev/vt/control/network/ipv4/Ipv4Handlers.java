package dev.vt.control.network.ipv4;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.env.Protection;
import dev.vt.control.cluster.config.section.NetworkSection;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.quota.Dimension;
import dev.vt.control.iam.quota.Quotas;
import dev.vt.control.network.ipv4.Ipv4Addresses.Allocation;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** The HTTP endpoints that allocate and release an environment's IPv4 address. */
final class Ipv4Handlers {
    private static final String PATH = "/v1/orgs/{org_id}/envs/{env_id}/ipv4";

    private final Mutations mutations;
    private final Envs envs;
    private final Ipv4Addresses addresses;
    private final Function<String, List<String>> dependentRoutes;
    private final Supplier<NetworkSection> config;

    Ipv4Handlers(
            Mutations mutations,
            Envs envs,
            Ipv4Addresses addresses,
            Function<String, List<String>> dependentRoutes,
            Supplier<NetworkSection> config) {
        this.mutations = mutations;
        this.envs = envs;
        this.addresses = addresses;
        this.dependentRoutes = dependentRoutes;
        this.config = config;
    }

    List<Endpoint> endpoints() {
        Access write = Access.org("ipv4:write");
        return List.of(
                Endpoint.get("ipv4.get", PATH, Access.org("routes:read"), call -> Reply.resource(json(env(call)))),
                Endpoint.put("ipv4.enable", PATH, write, this::enable).audited(),
                Endpoint.delete("ipv4.disable", PATH, write, this::disable)
                        .audited()
                        .withParameters(Set.of("force")));
    }

    private Reply enable(Call call) {
        return mutations.run(
                call,
                draft -> {
                    Env env = target(draft, call);
                    if (addresses.of(env.id()).isEmpty()) {
                        Ipv4Pool pool = Ipv4Pool.of(
                                config.get().ipv4Pool(), config.get().ipv4Excluded());
                        Optional<String> free = pool.free(addresses.taken(draft.now()));
                        if (free.isEmpty()) {
                            draft.refuse(exhausted(pool));
                            return;
                        }
                        take(draft, env, free.get());
                        Audit.allowed(draft, call, "ipv4.enable", env.id());
                    }
                },
                id -> Optional.of(json(env(call))));
    }

    /** The address's row acts as the claim: a concurrent allocation changes it and fails the precondition. */
    private void take(Draft draft, Env env, String address) {
        draft.race(new Precondition.Row("ipv4_addresses", address, addresses.lastEvent(address)))
                .require(Quotas.one(Objects.requireNonNull(env.row().orgId()), Dimension.MAX_IPV4_ALLOCATIONS))
                .append(new NewEvent(
                        env.key(),
                        Ipv4Projection.ENABLED,
                        env.owner(),
                        Json.object().put("allocation_id", draft.newId("ip4")).put("ipv4_address", address)))
                .change(Change.update("ipv4", env.id(), env.name(), address));
    }

    private static Problem exhausted(Ipv4Pool pool) {
        return pool.ranges().isEmpty()
                ? Problem.of(ErrorCode.IPV4_POOL_EXHAUSTED, "the cluster has no IPv4 address pool")
                        .withHint("ask an operator to set network.ipv4_pool in the cluster configuration")
                : Problem.of(
                                ErrorCode.IPV4_POOL_EXHAUSTED,
                                "every IPv4 address in the pool is allocated or in cooldown")
                        .withHint("ask an operator to add addresses to network.ipv4_pool");
    }

    private Reply disable(Call call) {
        boolean forced = call.flag("force") && call.caller().operator();
        return mutations.run(
                call,
                draft -> {
                    Env env = target(draft, call);
                    Allocation held = addresses.of(env.id()).orElse(null);
                    if (held == null) {
                        return;
                    }
                    List<String> users = dependentRoutes.apply(env.id());
                    if (!users.isEmpty() && !forced) {
                        draft.refuse(Problem.of(
                                        ErrorCode.IPV4_IN_USE, "routes need the address: " + String.join(", ", users))
                                .withDetails(Map.of("routes", users))
                                .withHint("delete them, or set ipv4 to also; an operator may use --force"));
                        return;
                    }
                    draft.append(new NewEvent(
                                    env.key(),
                                    Ipv4Projection.DISABLED,
                                    env.owner(),
                                    Json.object()
                                            .put("allocation_id", held.id())
                                            .put("ipv4_address", held.address())
                                            .put("forced", forced && !users.isEmpty())))
                            .change(Change.update("ipv4", env.id(), env.name(), held.address() + " is released"));
                    Audit.allowed(draft, call, "ipv4.disable", env.id());
                },
                id -> Optional.of(json(env(call))));
    }

    private Env target(Draft draft, Call call) {
        Env env = env(call);
        Protection.requireAdmin(call, env, "changing its IPv4 address");
        draft.target(env.key(), env.row().resourceVersion()).id("env", env.id()).resource(env.id());
        return env;
    }

    private Env env(Call call) {
        return envs.require(call.org(), call.pathParameter("env_id"));
    }

    private ObjectNode json(Env env) {
        Optional<Allocation> held = addresses.of(env.id());
        return Json.object()
                .put("env_id", env.id())
                .put("org_id", env.row().orgId())
                .put("resource_version", env.row().resourceVersion())
                .put("enabled", held.isPresent())
                .put("address", held.map(Allocation::address).orElse(null))
                .put(
                        "allocated_at",
                        held.map(each -> each.allocatedAt().toString()).orElse(null));
    }
}
