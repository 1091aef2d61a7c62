package dev.vt.simulation.team.rule;

import dev.vt.simulation.team.api.Actor;
import dev.vt.simulation.team.api.Api;
import dev.vt.simulation.team.api.AppSpec;
import dev.vt.simulation.team.api.Item;
import dev.vt.simulation.team.api.Kind;
import dev.vt.simulation.team.api.Team;
import dev.vt.simulation.team.api.Violation;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What ran in one quiet period still runs in the next, in the same boot, unless a change affected it. */
public final class Restarts {
    private final Team team;
    private List<Item> running = List.of();
    private Map<String, String> boots = Map.of();
    private Instant since = Instant.MIN;

    public Restarts(Team team) {
        this.team = team;
    }

    static List<Item> readyInstances(Api api) {
        return api.list(Kind.ENV).stream()
                .flatMap(env -> api.list(Kind.INSTANCE.list, "&status=ready", env.id()).stream())
                .toList();
    }

    public void check() {
        Instant now = team.installation.now();
        Map<String, String> current = new HashMap<>();
        team.installation.machines().forEach(machine -> machine.vms().forEach(vm -> current.put(vm.id(), vm.bootId())));
        List<Item> envs = team.api.list("envs.statuses", "");
        for (Item workload : running) {
            if (!boots.get(workload.id()).equals(current.get(workload.id())) && !wasAffected(workload, envs)) {
                throw new Violation(
                        "nothing unrelated restarts",
                        team.api
                                .call(
                                        Actor.OWNER,
                                        workload.has("env_id") ? "instances.get" : "vms.get",
                                        Map.of(),
                                        workload.id())
                                .body());
            }
        }
        team.disturbed.clear();
        envs.stream().filter(env -> !env.flag("actual/converged")).forEach(env -> team.disturbed.add(env.id()));
        team.api.list(Kind.NODE).stream()
                .filter(node -> !node.is("state", "active"))
                .forEach(node -> team.disturbed.add(node.id()));
        running = Stream.concat(readyInstances(team.api).stream(), team.api.list(Kind.VM).stream())
                .filter(workload -> current.containsKey(workload.id())
                        && workload.is("status", "ready", "running")
                        && !workload.has("task_id")
                        && !workload.has("sleep/state"))
                .toList();
        boots = current;
        since = now;
    }

    private boolean wasAffected(Item workload, List<Item> envs) {
        String envId = workload.text("env_id");
        String process = workload.text("process_type");
        if (Stream.of(workload.id(), workload.text("node_id"), envId, envId + "/" + process)
                .anyMatch(id -> !id.isEmpty() && team.disturbed.contains(id))) {
            return true;
        }
        if (envId.isEmpty()) {
            return false;
        }
        return envs.stream().noneMatch(env -> env.id().equals(envId))
                || wasAutoscaled(envId, process)
                || wasRedeployed(workload, envId, process);
    }

    private boolean wasAutoscaled(String envId, String process) {
        return team.api.get("scale.get", envId).items("processes").stream()
                .filter(scale -> scale.is("process_type", process) && scale.has("autoscale/summary"))
                .flatMap(scale -> scale.items("autoscale/changes").stream())
                .anyMatch(change -> isRecent(change, "changed_at"));
    }

    private boolean wasRedeployed(Item instance, String envId, String process) {
        AppSpec before = team.releases.get(instance.text("release_id"));
        return team.api.list(Kind.DEPLOY, envId).stream()
                .filter(deploy -> isRecent(deploy, "updated_at"))
                .map(deploy -> team.releases.get(deploy.text("release_id")))
                .anyMatch(after -> before == null
                        || after == null
                        || !before.inputsOf(process).equals(after.inputsOf(process)));
    }

    private boolean isRecent(Item item, String time) {
        return !Instant.parse(item.text(time)).isBefore(since);
    }
}
