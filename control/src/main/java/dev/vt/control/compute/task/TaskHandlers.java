package dev.vt.control.compute.task;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.env.Protection;
import dev.vt.control.compute.instance.ScheduledProcesses;
import dev.vt.control.compute.workload.TaskWorkloads;
import dev.vt.control.fleet.node.NodeOutage;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.manifest.ProcessSpec;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** HTTP endpoints for tasks and schedules. Starting and cancelling a task need the permissions of exec. */
final class TaskHandlers {
    /** A scheduled process and its latest runs. Its id is the process type. */
    record ScheduleResponse(
            String id,
            String envId,
            String processType,
            String schedule,
            String timezone,
            Instant nextRunAt,
            List<TaskResponse> runs) {}

    private static final String ENV = "/v1/orgs/{org_id}/envs/{env_id}";
    private static final String ITEM = "/v1/orgs/{org_id}/tasks/{task_id}";
    private static final int RUNS_SHOWN = 5;

    private final Mutations mutations;
    private final StateReader state;
    private final Envs envs;
    private final TaskQueries queries;
    private final Tasks tasks;
    private final TaskRuns runs;
    private final TaskOutput output;
    private final ScheduledProcesses scheduled;
    private final Clock clock;

    TaskHandlers(
            Mutations mutations,
            StateReader state,
            Envs envs,
            TaskQueries queries,
            Tasks tasks,
            TaskRuns runs,
            TaskOutput output,
            ScheduledProcesses scheduled,
            Clock clock) {
        this.mutations = mutations;
        this.state = state;
        this.envs = envs;
        this.queries = queries;
        this.tasks = tasks;
        this.runs = runs;
        this.output = output;
        this.scheduled = scheduled;
        this.clock = clock;
    }

    List<Endpoint> endpoints() {
        Access read = Access.org("envs:read");
        Access exec = Access.org("exec:write");
        return List.of(
                Endpoint.list("tasks.list", ENV + "/tasks", read, Set.of("kind", "status", "process_type"), this::list),
                Endpoint.post("tasks.create", ENV + "/tasks", exec, this::create)
                        .auditedAs("task.run"),
                Endpoint.get(
                        "tasks.get",
                        ITEM,
                        read,
                        call -> Reply.resource(RecordJson.write(TaskResponse.of(task(call), outages())))),
                Endpoint.post("tasks.cancel", ITEM + "/cancel", exec, this::cancel)
                        .auditedAs("task.cancel"),
                Endpoint.get("tasks.output", ITEM + "/output/stream", Access.org("logs:read"), this::output)
                        .auditedAs("log.read")
                        .withParameters(Set.of("cursor", "follow")),
                Endpoint.list("schedules.list", ENV + "/schedules", read, Set.of(), this::schedules));
    }

    private Reply list(Call call) {
        Env env = env(call);
        Map<String, NodeOutage> outages = outages();
        return state.read(handle -> ListQuery.of("tasks")
                .in(call.org())
                .equal("env_id", env.id())
                .filter(call, "kind")
                .filter(call, "status")
                .filter(call, "process_type")
                .page(call, handle, (row, context) -> RecordJson.write(TaskResponse.of(Task.of(row), outages))));
    }

    private Reply create(Call call) {
        TaskRuns.Request request = call.body(TaskRuns.Request.class);
        TaskRuns.check(request);
        return mutations.run(
                call,
                draft -> {
                    Env env = env(call);
                    Protection.requireAdmin(call, env, "a command");
                    if (env.guarded()
                            && (request.reason() == null || request.reason().isBlank())) {
                        throw new ProblemException(Problem.of(
                                        ErrorCode.PROTECTED_ENV, "a command in a protected environment needs a reason")
                                .withHint("add --reason"));
                    }
                    String id = draft.newId("task");
                    ProcessSpec process = runs.create(draft, id, env, request);
                    Audit.allowed(draft, call, "task.run", id);
                    draft.require(new Precondition.Alive(env.key()), ErrorCode.NOT_FOUND, "the environment was deleted")
                            .id("env", env.id())
                            .id("task", id)
                            .resource(id)
                            .change(new Change(
                                    "create",
                                    "task",
                                    id,
                                    process.name(),
                                    TaskWorkloads.missingVolumes(process)
                                            .filter(_ -> !request.isRescue())
                                            .map(missing -> "created, but " + missing)
                                            .orElse("created"),
                                    false))
                            .started("task", id);
                },
                this::json);
    }

    /** A task that has finished or is already stopping stays as it is. */
    private Reply cancel(Call call) {
        return mutations.run(
                call,
                draft -> {
                    Task task = task(call);
                    Protection.requireAdmin(call, envs.require(call.org(), task.envId()), "cancelling a task");
                    draft.id("task", task.id()).resource(task.id());
                    if (!task.status().isFinal() && !task.stopping()) {
                        draft.target(Task.key(task.id()), task.row().resourceVersion());
                        tasks.append(draft, task, TaskPlanner.cancel(task, "was cancelled"));
                        Audit.allowed(draft, call, "task.cancel", task.id());
                        draft.change(Change.update("task", task.id(), task.processType(), "cancelled"))
                                .started("task", task.id());
                    }
                },
                this::json);
    }

    private Reply output(Call call) {
        Task task = task(call);
        return output.stream(call, envs.require(call.org(), task.envId()), task);
    }

    /** An environment has at most sixteen processes, so there is one page. */
    private Reply schedules(Call call) {
        Env env = env(call);
        call.page();
        return Reply.page(scheduled.of(env.id()).stream().map(this::json).toList(), null);
    }

    private ObjectNode json(ScheduledProcesses.Entry process) {
        Map<String, NodeOutage> outages = outages();
        List<TaskResponse> runs = queries.runs(process.envId(), process.processType(), RUNS_SHOWN).stream()
                .map(task -> TaskResponse.of(task, outages))
                .toList();
        return RecordJson.write(new ScheduleResponse(
                process.processType(),
                process.envId(),
                process.processType(),
                process.schedule().expression(),
                process.schedule().zone().getId(),
                process.schedule().next(clock.instant()),
                runs));
    }

    private Map<String, NodeOutage> outages() {
        return state.read(NodeOutage::all);
    }

    private Optional<ObjectNode> json(String id) {
        return tasks.find(id).map(TaskResponse::of).map(RecordJson::write);
    }

    private Task task(Call call) {
        return tasks.find(call.pathParameter("task_id"))
                .filter(task -> call.org().orgId().equals(task.row().orgId()))
                .orElseThrow(Refusals::notFound);
    }

    private Env env(Call call) {
        return envs.require(call.org(), call.pathParameter("env_id"));
    }
}
