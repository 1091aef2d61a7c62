package dev.vt.control.network.egress;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.NodeNetwork.Destination;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.env.Protection;
import dev.vt.control.cluster.config.section.NetworkSection;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.network.egress.Egress.Mode;
import dev.vt.eventlog.NewEvent;
import dev.vt.kernel.Json;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.Translation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The HTTP endpoints of egress rules. */
final class EgressHandlers {
    record Body(
            @Nullable String mode,
            @Nullable List<Rule> rules,
            @Nullable String ipv4) {}

    record Rule(@Nullable String cidr, @Nullable Integer port) {}

    private static final String PATH = "/v1/orgs/{org_id}/envs/{env_id}/egress";
    private static final int MAX_RULES = 64;
    private static final int MAX_PORTS = 65_535;

    private final Mutations mutations;
    private final StateReader state;
    private final Envs envs;
    private final EgressTraffic traffic;
    private final Supplier<NetworkSection> config;

    EgressHandlers(
            Mutations mutations, StateReader state, Envs envs, EgressTraffic traffic, Supplier<NetworkSection> config) {
        this.mutations = mutations;
        this.state = state;
        this.envs = envs;
        this.traffic = traffic;
        this.config = config;
    }

    List<Endpoint> endpoints() {
        return List.of(
                Endpoint.get("egress.get", PATH, Access.org("routes:read"), call -> Reply.resource(json(env(call)))),
                Endpoint.put("egress.set", PATH, Access.org("routes:write"), this::set)
                        .audited());
    }

    private Reply set(Call call) {
        Egress wanted = checked(call.body(Body.class));
        return mutations.run(
                call,
                draft -> {
                    Env env = env(call);
                    draft.target(env.key(), env.row().resourceVersion())
                            .id("env", env.id())
                            .resource(env.id());
                    if (!wanted.equals(of(env))) {
                        Protection.requireAdmin(call, env, "changing egress");
                        draft.append(new NewEvent(env.key(), EgressProjection.SET, env.owner(), wanted.json()))
                                .change(Change.update("egress", env.id(), env.name(), summary(wanted)));
                        Audit.allowed(draft, call, "egress.set", env.id());
                    }
                },
                id -> Optional.of(json(env(call))));
    }

    private static String summary(Egress egress) {
        return egress.mode() == Mode.LIST
                ? "to " + egress.destinations().size() + " destinations"
                : egress.mode().wire();
    }

    private static Egress checked(Body body) {
        List<Rule> rules = Objects.requireNonNullElse(body.rules(), List.of());
        boolean lists = "list".equals(body.mode());
        String ipv4 = Objects.requireNonNullElse(body.ipv4(), Egress.NAT64);
        Checks checks = new Checks()
                .oneOf("/mode", body.mode(), Set.of("internet", "list", "none"))
                .oneOf("/ipv4", ipv4, Set.of(Egress.OFF, Egress.NAT64))
                .that(rules.size() <= MAX_RULES, "/rules", "must be at most " + MAX_RULES)
                .that(lists || rules.isEmpty(), "/rules", "are allowed only with mode list");
        List<Destination> destinations = new ArrayList<>();
        for (int i = 0; i < rules.size(); i++) {
            Rule rule = rules.get(i);
            Integer port = rule.port();
            Optional<Ipv6Prefix> prefix = prefix(rule.cidr());
            checks.that(
                            prefix.isPresent(),
                            "/rules/" + i + "/cidr",
                            "must be a prefix, such as 192.0.2.0/24 or 2001:db8::/32")
                    .between("/rules/" + i + "/port", port == null ? null : port.longValue(), 1, MAX_PORTS);
            if (prefix.isPresent() && port != null) {
                destinations.add(new Destination(prefix.get().toString(), port));
            }
        }
        checks.done();
        return new Egress(Mode.of(Objects.requireNonNull(body.mode())), destinations, ipv4.equals(Egress.NAT64));
    }

    private static Optional<Ipv6Prefix> prefix(@Nullable String text) {
        try {
            return Optional.ofNullable(text).map(Translation::prefix);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private Env env(Call call) {
        return envs.require(call.org(), call.pathParameter("env_id"));
    }

    private Egress of(Env env) {
        return state.read(handle -> Egresses.of(handle, List.of(env.id())).getOrDefault(env.id(), Egress.INTERNET));
    }

    /** Returns the requested egress, and the effective egress within the cluster's limit. */
    private ObjectNode json(Env env) {
        Egress egress = of(env);
        ObjectNode out = Json.object()
                .put("env_id", env.id())
                .put("org_id", env.row().orgId())
                .put("resource_version", env.row().resourceVersion());
        out.setAll(egress.json());
        out.set("effective", egress.within(Egress.clusterLimit(config.get())).json());
        out.set("traffic", traffic.of(env.id()));
        return out;
    }
}
