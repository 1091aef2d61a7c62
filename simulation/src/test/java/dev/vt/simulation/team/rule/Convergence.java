package dev.vt.simulation.team.rule;

import dev.vt.runtime.VmState;
import dev.vt.simulation.team.api.Actor;
import dev.vt.simulation.team.api.Api;
import dev.vt.simulation.team.api.AppSpec;
import dev.vt.simulation.team.api.Item;
import dev.vt.simulation.team.api.Kind;
import dev.vt.simulation.team.api.Team;
import dev.vt.simulation.team.api.Violation;
import dev.vt.simulation.team.lab.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Actual state reaches desired state, or a listed problem explains the gap. Only a problem that the team caused counts. */
public record Convergence(Team team) {
    private static final int MAX_ROUNDS = 50;
    private static final int MAX_STEP_SECONDS = 20;

    /** The problems that follow from the team's choices, or from a lab that has no edge or gossip, and a clock that jumps. */
    private static final Set<String> EXPECTED = Set.of(
            "route_not_served",
            "doctor_ports",
            "images_expiring",
            "doctor_clocks",
            "deploy_approval_pending",
            "deploy_approval_overridden",
            "budget_spent",
            "budget_nearly_spent",
            "deploy_failed",
            "instances_failing",
            "instances_blocked",
            "instances_missing");

    /** How a backup, drill, move or upgrade fails when a later request of the team interrupts it. */
    private static final Pattern INTERRUPTED = Pattern.compile("cancelled|was deleted|took precedence|meanwhile");

    public void await() {
        await("actual state equals desired state", this::gaps);
    }

    /** Lets time pass until there is no gap. */
    void await(String rule, Supplier<List<String>> gaps) {
        for (int round = 0; ; round++) {
            team.installation.advance(Duration.ofSeconds(Math.min(4 + round, MAX_STEP_SECONDS)));
            List<String> open = gaps.get();
            if (open.isEmpty()) {
                return;
            }
            LoggerFactory.getLogger(Convergence.class).info("waiting round={} gap={}", round, open.getFirst());
            if (round == MAX_ROUNDS) {
                throw new Violation(rule, "\n" + String.join("\n", open) + "\nlisted problems: " + problems());
            }
        }
    }

    private List<Item> problems() {
        return team.api.get("problems.list").items("items");
    }

    /** Returns the gaps of the first kind that has any. */
    private List<String> gaps() {
        return Stream.<Supplier<Stream<String>>>of(
                        this::nodes,
                        this::processes,
                        this::resources,
                        this::operations,
                        this::hosts,
                        this::unexpectedProblems)
                .map(check -> check.get().toList())
                .filter(gaps -> !gaps.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private Stream<String> nodes() {
        return team.api.list(Kind.NODE).stream()
                .filter(node -> !node.flag("connected") || !node.is("health", "online") || node.is("state", "enrolled"))
                .map(node -> "node is not online: " + node);
    }

    private Stream<String> processes() {
        return team.api.list("envs.statuses", "").stream()
                .flatMap(env -> env.items("processes").stream())
                .filter(process -> process.number("ready") != process.number("wanted")
                        || process.number("old") + process.number("starting") > 0)
                .filter(process -> !(hasCause(process) && isListed(process.text("env_id"))))
                .map(process -> "process has not converged: " + process);
    }

    private boolean hasCause(Item process) {
        AppSpec spec = team.releases.get(process.text("release_id"));
        return (spec != null && spec.has(AppSpec.Option.CRASH) && process.is("process_type", "web"))
                || process.text("reason_code").startsWith("org_quota_exceeded")
                || (process.is("reason_code", "volume_locality_no_node", "volume_home_node_offline")
                        && isInMaintenance());
    }

    private boolean isInMaintenance() {
        return team.api.list(Kind.NODE).stream().anyMatch(node -> !node.is("state", "active"));
    }

    private boolean isListed(String id) {
        return problems().stream()
                .anyMatch(problem ->
                        problem.is("target/id", id) && !problem.text("code").matches("route_.*|deploy_approval_.*"));
    }

    private Stream<String> resources() {
        Api api = team.api;
        return Stream.of(
                        api.list(Kind.DATABASE).stream()
                                .filter(database -> !database.is("status", "ready")
                                        || !database.is("standby/status", "", "in_sync"))
                                .filter(database -> !isListed(database.text("env_id"))),
                        api.list(Kind.VOLUME).stream().filter(volume -> !volume.is("status", "available", "in_use")),
                        api.list(Kind.VM).stream().filter(vm -> !vm.is("status", vm.text("desired_state"))),
                        api.list(Kind.APP).stream()
                                .flatMap(app -> api.list(Kind.PREVIEW, app.id()).stream())
                                .filter(preview -> !preview.is("status", "deployed", "failed")))
                .flatMap(items -> items)
                .filter(item -> !isListed(item.id()))
                .map(item -> "has not converged: " + item);
    }

    private Stream<String> operations() {
        return team.api.get("running_operations.list").items("items").stream()
                .filter(operation -> !isListed(operation.text("target/id")))
                .map(operation -> "has not ended: " + operation);
    }

    /** Compares the API with what the hosts really run. */
    private Stream<String> hosts() {
        Set<String> allowed = new HashSet<>();
        Set<String> required = new HashSet<>();
        List<String> gaps = new ArrayList<>();
        for (Item instance : Restarts.readyInstances(team.api)) {
            if (instance.is("desired/state", "running")) {
                allowed.add(placement(instance));
            }
            if (instance.is("sleep/state", "", "awake")) {
                required.add(placement(instance));
            }
        }
        team.api.list(Kind.VM).stream()
                .filter(vm -> vm.is("status", "running", "paused"))
                .forEach(vm -> {
                    allowed.add(placement(vm));
                    required.add(placement(vm));
                });
        for (Machine machine : team.installation.machines()) {
            for (VmState vm : machine.vms()) {
                String placement = vm.id() + " on " + machine.id();
                required.remove(placement);
                if (!allowed.contains(placement) && !isStarting(vm)) {
                    gaps.add("runs but should not: " + placement);
                }
            }
        }
        return Stream.concat(
                gaps.stream(), required.stream().map(placement -> "is shown as running but does not: " + placement));
    }

    private boolean isStarting(VmState vm) {
        return team.api
                .call(Actor.OWNER, "instances.get", Map.of(), vm.id())
                .body()
                .is("desired/state", "running");
    }

    private static String placement(Item workload) {
        return workload.id() + " on " + workload.text("node_id");
    }

    private boolean isExpected(Item problem) {
        return EXPECTED.contains(problem.text("code"))
                || (problem.text("code").endsWith("_failed")
                        && INTERRUPTED.matcher(problem.text("detail")).find())
                // A disk cannot leave a node that is drained or disabled.
                || (problem.is("code", "vm_not_scheduled", "database_standby_unavailable") && isInMaintenance());
    }

    private Stream<String> unexpectedProblems() {
        return problems().stream()
                .filter(problem -> !isExpected(problem))
                .map(problem -> "the team did not cause this: " + problem);
    }
}
