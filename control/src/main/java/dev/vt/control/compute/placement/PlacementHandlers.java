package dev.vt.control.compute.placement;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.fleet.node.NodeOutage;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.scheduler.view.DesiredState;
import dev.vt.scheduler.view.InstanceStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** HTTP endpoints for instances and for the status of processes and environments. */
final class PlacementHandlers {
    private static final String ENV = "/v1/orgs/{org_id}/envs/{env_id}";
    private static final String INSTANCE = "/v1/orgs/{org_id}/instances/{instance_id}";
    private static final int RESTART_GRACE_SECONDS = 10;

    private static final String MEMBERS = "(SELECT *, " + Instance.SHOWN_STATUS + " AS shown_status FROM "
            + Instance.FROM + " WHERE task_id IS NULL) AS members";

    private final Mutations mutations;
    private final StateReader state;
    private final Envs envs;
    private final Instances instances;
    private final GroupStatuses statuses;
    private final ScheduledProcesses scheduled;

    PlacementHandlers(
            Mutations mutations,
            StateReader state,
            Envs envs,
            Instances instances,
            GroupStatuses statuses,
            ScheduledProcesses scheduled) {
        this.mutations = mutations;
        this.state = state;
        this.envs = envs;
        this.instances = instances;
        this.statuses = statuses;
        this.scheduled = scheduled;
    }

    List<Endpoint> endpoints() {
        Access read = Access.org("envs:read");
        return List.of(
                Endpoint.list(
                        "instances.list",
                        ENV + "/instances",
                        read,
                        Set.of("process_type", "status", "release_id", "node_id"),
                        this::list),
                Endpoint.get("instances.get", INSTANCE, read, this::get),
                Endpoint.post("instances.restart", INSTANCE + "/restart", Access.org("deploys:write"), this::restart),
                Endpoint.list("processes.list", ENV + "/processes", read, Set.of(), this::processes),
                Endpoint.get("envs.status", ENV + "/status", read, this::status));
    }

    /** Without the instances of tasks, which are listed as tasks. */
    private Reply list(Call call) {
        Env env = envs.require(call.org(), call.pathParameter("env_id"));
        return state.read(handle -> {
            Map<String, NodeOutage> outages = NodeOutage.all(handle);
            ListQuery query = ListQuery.of(MEMBERS);
            Instance.shownParameters(outages).forEach(query::bind);
            return query.in(call.org())
                    .equal("env_id", env.id())
                    .filter(call, "process_type")
                    .filter(call, "status", "shown_status")
                    .filter(call, "release_id")
                    .filter(call, "node_id")
                    .page(
                            call,
                            handle,
                            (row, context) -> RecordJson.write(InstanceResponse.of(Instance.of(row), outages)));
        });
    }

    private Reply get(Call call) {
        return Reply.resource(show(instances.require(call.org(), call.pathParameter("instance_id"))));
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

    /** Drains the instance; the scheduler then starts a replacement. */
    private Reply restart(Call call) {
        return mutations.run(
                call,
                draft -> {
                    Instance instance = instances.require(call.org(), call.pathParameter("instance_id"));
                    draft.target(Instances.key(instance.id()), instance.row().resourceVersion())
                            .id("env", String.valueOf(instance.row().envId()))
                            .id("instance", instance.id())
                            .resource(instance.id());
                    if (instance.taskId() != null) {
                        draft.refuse(Problem.of(
                                        ErrorCode.INVALID_STATE, "the instance runs a task, which is never restarted")
                                .withHint("vt tasks cancel " + instance.taskId()));
                        return;
                    }
                    if (instance.desired() != DesiredState.RUNNING || instance.status() == InstanceStatus.STOPPED) {
                        draft.refuse(Problem.of(
                                ErrorCode.INSTANCE_NOT_RUNNING, "the instance is already stopping or has stopped"));
                        return;
                    }
                    InstanceEvent event = new InstanceEvent.DesiredStateChanged(
                            DesiredState.DRAINING, RESTART_GRACE_SECONDS, "operator_restart");
                    draft.append(InstanceEvent.CODEC.encode(Instances.key(instance.id()), instance.owner(), event));
                    draft.change(Change.update("instance", instance.id(), instance.processType(), "restarting"));
                    draft.started("instance", instance.id());
                },
                id -> instances.find(id).map(this::show));
    }

    private ObjectNode show(Instance instance) {
        return RecordJson.write(InstanceResponse.of(instance, state.read(NodeOutage::all)));
    }
}
