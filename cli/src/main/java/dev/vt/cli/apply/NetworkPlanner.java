package dev.vt.cli.apply;

import dev.vt.cli.apply.ProjectPlan.Phase;
import dev.vt.cli.apply.ProjectReader.Env;
import dev.vt.cli.apply.ProjectReader.Policy;
import dev.vt.cli.apply.Step.Change;
import dev.vt.cli.billing.ReservationChange;
import dev.vt.cli.network.EgressRule;
import dev.vt.manifest.ProjectFile;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans network policies, egress rules and dedicated IPv4 addresses. */
final class NetworkPlanner implements ResourcePlanner {
    @Override
    public void plan(ProjectState state, ProjectPlan plan) {
        for (DeclaredEnv env : state.declared) {
            policies(state, plan, env);
            egress(state, plan, env);
            ipv4(state, plan, env);
        }
    }

    private static void policies(ProjectState state, ProjectPlan plan, DeclaredEnv env) {
        Optional<Env> existing = state.existing(env);
        Map<Policy, String> left = new LinkedHashMap<>(state.actual(env).policies());
        for (ProjectFile.Policy wanted : env.settings().networkPolicies()) {
            String fromId = state.findEnv(wanted.from()).orElse("");
            if (!left.keySet()
                    .removeIf(policy -> policy.fromEnvId().equals(fromId) && policy.port() == wanted.port())) {
                plan.add(
                        Phase.PREREQUISITES,
                        existing,
                        new Step(
                                Change.create("network_policy", name(wanted.from(), env, wanted.port()), ""),
                                () -> state.send(
                                        "POST",
                                        state.envPath(env) + "/network-policies",
                                        Map.of("from_env_id", state.id(wanted.from()), "port", wanted.port()))));
            }
        }
        for (Policy policy : left.keySet()) {
            String from = Objects.requireNonNull(left.get(policy)).replaceFirst("^" + state.projectName() + "/", "");
            plan.addUndeclared(
                    Phase.CLEANUP,
                    new Step(
                            Change.delete("network_policy", name(from, env, policy.port()), ""),
                            () -> state.send("DELETE", state.reader.path("network-policies", policy.id()), null)));
        }
    }

    private static String name(String from, DeclaredEnv to, int port) {
        return from + " -> " + to.reference() + ":" + port;
    }

    private static void egress(ProjectState state, ProjectPlan plan, DeclaredEnv env) {
        ProjectFile.Egress wanted = env.settings().egress();
        if (wanted == null) {
            return;
        }
        Optional<ProjectFile.Egress> actual = state.actual(env).egress();
        if (actual.filter(found -> same(found, wanted)).isPresent()) {
            return;
        }
        Map<String, Object> body = new LinkedHashMap<>(Map.of("mode", wanted.mode()));
        if (!wanted.mode().equals("none")) {
            body.put("ipv4", wanted.ipv4() ? "nat64" : "off");
        }
        if (!wanted.allow().isEmpty()) {
            body.put("rules", rules(wanted).map(EgressRule::body).toList());
        }
        String summary = actual.map(found -> describe(found) + " -> ").orElse("") + describe(wanted);
        plan.add(
                Phase.PREREQUISITES,
                state.existing(env),
                new Step(
                        Change.update("egress", env.reference(), summary),
                        () -> state.send("PUT", state.envPath(env) + "/egress", body)));
    }

    private static boolean same(ProjectFile.Egress actual, ProjectFile.Egress wanted) {
        return actual.mode().equals(wanted.mode())
                && (actual.ipv4() == wanted.ipv4() || wanted.mode().equals("none"))
                && canonical(actual).equals(canonical(wanted));
    }

    private static Set<String> canonical(ProjectFile.Egress egress) {
        return rules(egress).map(EgressRule::canonical).collect(Collectors.toSet());
    }

    private static Stream<EgressRule> rules(ProjectFile.Egress egress) {
        return egress.allow().stream().map(text -> EgressRule.parse(text).orElseThrow());
    }

    private static String describe(ProjectFile.Egress egress) {
        return (egress.mode() + " " + String.join(" ", egress.allow())).strip() + (egress.ipv4() ? "" : " (IPv6 only)");
    }

    private static void ipv4(ProjectState state, ProjectPlan plan, DeclaredEnv env) {
        Boolean wanted = env.settings().ipv4();
        Optional<Env> existing = state.existing(env);
        if (wanted == null || wanted == state.actual(env).ipv4()) {
            return;
        }
        if (wanted || plan.prunes()) {
            plan.cost.add(ReservationChange.ofAddresses(wanted ? 1 : -1));
        }
        if (wanted) {
            plan.add(
                    Phase.PREREQUISITES,
                    existing,
                    new Step(
                            Change.create("ipv4", env.reference(), ""),
                            () -> state.send("PUT", state.envPath(env) + "/ipv4", null)));
        } else {
            plan.addUndeclared(
                    Phase.CLEANUP,
                    new Step(
                            Change.delete("ipv4", env.reference(), ""),
                            () -> state.send("DELETE", state.envPath(env) + "/ipv4", null)));
        }
    }
}
