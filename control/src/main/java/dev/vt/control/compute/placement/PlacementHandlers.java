package dev.vt.control.compute.placement;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.compute.instance.DeployLookup;
import dev.vt.control.compute.instance.EnvSelection;
import dev.vt.control.compute.instance.ScheduledProcesses;
import dev.vt.control.compute.instance.SleepReports;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.scheduler.view.GroupKey;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** HTTP endpoints for the status of processes and environments. */
final class PlacementHandlers {
    private static final String ENV = "/v1/orgs/{org_id}/envs/{env_id}";

    private final StateReader state;
    private final Envs envs;
    private final GroupStatuses statuses;
    private final ScheduledProcesses scheduled;
    private final SleepReports sleep;
    private final DeployLookup deploys;

    PlacementHandlers(
            StateReader state,
            Envs envs,
            GroupStatuses statuses,
            ScheduledProcesses scheduled,
            SleepReports sleep,
            DeployLookup deploys) {
        this.state = state;
        this.sleep = sleep;
        this.envs = envs;
        this.statuses = statuses;
        this.scheduled = scheduled;
        this.deploys = deploys;
    }

    List<Endpoint> endpoints() {
        Access read = Access.org("envs:read");
        return List.of(
                Endpoint.list("processes.list", ENV + "/processes", read, Set.of(), this::processes),
                Endpoint.get("envs.status", ENV + "/status", read, this::status),
                Endpoint.list("envs.statuses", "/v1/orgs/{org_id}/env-statuses", read, Set.of(), this::statuses));
    }

    /** Always returns one page: an environment has at most sixteen process types, plus those being removed. */
    private Reply processes(Call call) {
        Env env = envs.require(call.org(), call.pathParameter("env_id"));
        call.page();
        return Reply.page(read(List.of(env)).processes(env), null);
    }

    private Reply status(Call call) {
        Env env = envs.require(call.org(), call.pathParameter("env_id"));
        return Reply.resource(status(env, read(List.of(env))));
    }

    private Reply statuses(Call call) {
        ListQuery.Rows<Env> page = envs.page(call);
        Facts facts = read(page.items());
        return page.reply(env -> status(env, facts));
    }

    /** What the statuses of some environments consist of. The number of queries does not depend on how many they are. */
    private record Facts(
            Map<String, List<GroupStatus>> groups,
            Map<GroupKey, String> schedules,
            Map<GroupKey, Long> sleeping,
            Map<String, Instant> deployedAt) {
        List<GroupStatus> groups(Env env) {
            return groups.getOrDefault(env.id(), List.of());
        }

        List<ObjectNode> processes(Env env) {
            return groups(env).stream().map(this::process).toList();
        }

        private ObjectNode process(GroupStatus group) {
            ObjectNode json = group.json();
            Optional.ofNullable(schedules.get(group.key())).ifPresent(schedule -> json.put("schedule", schedule));
            Optional.ofNullable(sleeping.get(group.key())).ifPresent(count -> json.put("sleeping", count));
            return json;
        }
    }

    private Facts read(List<Env> selected) {
        Set<String> ids = selected.stream().map(Env::id).collect(Collectors.toSet());
        return new Facts(
                statuses.ofEnvs(ids),
                scheduled.of(EnvSelection.of(ids)).stream()
                        .collect(Collectors.toMap(
                                entry -> new GroupKey(entry.envId(), entry.processType()),
                                entry -> entry.schedule().expression())),
                sleep.sleeping(EnvSelection.of(ids)),
                state.read(handle -> deploys.latestDeployTimes(handle, ids)));
    }

    private static ObjectNode status(Env env, Facts facts) {
        List<GroupStatus> groups = facts.groups(env);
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
        out.putArray("processes").addAll(facts.processes(env));
        Optional.ofNullable(facts.deployedAt().get(env.id())).ifPresent(at -> out.put("last_deploy_at", at.toString()));
        return out;
    }
}
