package dev.vt.control.compute.instance;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.fleet.node.NodeOutage;
import dev.vt.control.fleet.node.Nodes;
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
import java.util.List;
import java.util.Map;
import java.util.Set;

/** HTTP endpoints for instances. */
public final class InstanceHandlers {
    private static final String ENV = "/v1/orgs/{org_id}/envs/{env_id}";
    private static final String INSTANCE = "/v1/orgs/{org_id}/instances/{instance_id}";
    private static final int RESTART_GRACE_SECONDS = 10;

    private static final String MEMBERS = "(SELECT *, " + Instance.SHOWN_STATUS + " AS shown_status FROM "
            + Instance.FROM + " WHERE task_id IS NULL) AS members";

    private final Mutations mutations;
    private final StateReader state;
    private final Envs envs;
    private final Instances instances;
    private final SleepReports sleep;
    private final AgentRefusals refusals;

    public InstanceHandlers(
            Mutations mutations,
            StateReader state,
            Envs envs,
            Instances instances,
            SleepReports sleep,
            AgentRefusals refusals) {
        this.refusals = refusals;
        this.sleep = sleep;
        this.mutations = mutations;
        this.state = state;
        this.envs = envs;
        this.instances = instances;
    }

    public List<Endpoint> endpoints() {
        Access read = Access.org("envs:read");
        return List.of(
                Endpoint.list(
                        "instances.list",
                        ENV + "/instances",
                        read,
                        Set.of("process_type", "status", "release_id", "node_id"),
                        this::list),
                Endpoint.get("instances.get", INSTANCE, read, this::get),
                Endpoint.post("instances.restart", INSTANCE + "/restart", Access.org("deploys:write"), this::restart));
    }

    /** Without the instances of tasks, which are listed as tasks. */
    private Reply list(Call call) {
        Env env = envs.require(call.org(), call.pathParameter("env_id"));
        return state.read(handle -> {
            Map<String, NodeOutage> outages = NodeOutage.all(handle);
            Map<String, String> regions = Nodes.regions(handle);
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
                            (row, context) -> RecordJson.write(
                                    InstanceResponse.of(Instance.of(row), regions, outages, sleep, refusals)));
        });
    }

    private Reply get(Call call) {
        return Reply.resource(show(instances.require(call.org(), call.pathParameter("instance_id"))));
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
        return RecordJson.write(InstanceResponse.of(
                instance, state.read(Nodes::regions), state.read(NodeOutage::all), sleep, refusals));
    }
}
