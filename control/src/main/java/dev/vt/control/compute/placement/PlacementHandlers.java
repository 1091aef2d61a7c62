package dev.vt.control.compute.placement;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.compute.instance.ScheduledProcesses;
import dev.vt.control.compute.instance.SleepReports;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** HTTP endpoints for the status of processes and environments. */
final class PlacementHandlers {
    private static final String ENV = "/v1/orgs/{org_id}/envs/{env_id}";

    private final Envs envs;
    private final GroupStatuses statuses;
    private final ScheduledProcesses scheduled;
    private final SleepReports sleep;

    PlacementHandlers(Envs envs, GroupStatuses statuses, ScheduledProcesses scheduled, SleepReports sleep) {
        this.sleep = sleep;
        this.envs = envs;
        this.statuses = statuses;
        this.scheduled = scheduled;
    }

    List<Endpoint> endpoints() {
        Access read = Access.org("envs:read");
        return List.of(
                Endpoint.list("processes.list", ENV + "/processes", read, Set.of(), this::processes),
                Endpoint.get("envs.status", ENV + "/status", read, this::status));
    }

    /** Always returns one page: an environment has at most sixteen process types, plus those being removed. */
    private Reply processes(Call call) {
        Env env = envs.require(call.org(), call.pathParameter("env_id"));
        call.page();
        return Reply.page(json(env, statuses.ofEnv(env.id())), null);
    }

    private List<ObjectNode> json(Env env, List<GroupStatus> groups) {
        Map<String, ObjectNode> processes = new LinkedHashMap<>();
        groups.forEach(group -> processes.put(group.key().processType(), group.json()));
        scheduled
                .of(env.id())
                .forEach(entry -> processes.computeIfPresent(
                        entry.processType(),
                        (name, process) ->
                                process.put("schedule", entry.schedule().expression())));
        sleep.sleeping(env.id())
                .forEach((type, count) ->
                        processes.computeIfPresent(type, (name, process) -> process.put("sleeping", count)));
        return List.copyOf(processes.values());
    }

    private Reply status(Call call) {
        Env env = envs.require(call.org(), call.pathParameter("env_id"));
        List<GroupStatus> groups = statuses.ofEnv(env.id());
        ObjectNode out = env.row().json();
        out.put("name", env.name());
        Optional<GroupStatus> first =
                groups.stream().filter(group -> !group.converged()).findFirst();
        out.putObject("desired").put("processes", groups.size());
        out.putObject("actual")
                .put("converged", groups.stream().filter(GroupStatus::converged).count());
        ArrayNode conditions = out.putArray("conditions");
        conditions
                .addObject()
                .put("type", "converged")
                .put("status", first.isEmpty())
                .put("reason_code", first.flatMap(GroupStatus::reasonCode).orElse(null))
                .put("detail", first.flatMap(GroupStatus::detail).orElse(null));
        out.putArray("processes").addAll(json(env, groups));
        return Reply.resource(out);
    }
}
