package dev.vt.control.compute.task;

import dev.vt.control.apps.desired.DesiredProcess;
import dev.vt.control.apps.desired.DesiredReleases;
import dev.vt.control.apps.env.Env;
import dev.vt.control.compute.exec.ArgvRedaction;
import dev.vt.control.compute.exec.EnvSecrets;
import dev.vt.control.compute.instance.ScheduledProcesses;
import dev.vt.control.crypto.masterkey.MasterKeyUnavailableException;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.resource.Draft;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.GuestTools;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.manifest.ProcessSpec;
import dev.vt.manifest.secrets.SecretBundle;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Validates and creates the tasks that users start. Thread-safe. */
final class TaskRuns {
    /** The body of {@code tasks.create}. */
    record Request(
            @Nullable List<String> command,
            @Nullable String processType,
            @Nullable Integer timeoutSeconds,
            @Nullable String reason,
            @Nullable Boolean rescue) {
        boolean isRescue() {
            return Boolean.TRUE.equals(rescue);
        }

        List<String> argv() {
            if (isRescue()) {
                return GuestTools.IDLE;
            }
            return command == null ? List.of() : command;
        }

        @Override
        public String toString() {
            return "Request[redacted]";
        }
    }

    private static final int DEFAULT_TIMEOUT_SECONDS = 3600;
    private static final int MAX_TIMEOUT_SECONDS = 24 * 3600;
    private static final int MAX_COMMAND_BYTES = 8 * 1024;
    static final int MAX_UNFINISHED = 20;

    private final TaskQueries queries;
    private final Tasks tasks;
    private final DesiredReleases desired;
    private final ScheduledProcesses scheduled;
    private final EnvSecrets secrets;

    TaskRuns(
            TaskQueries queries,
            Tasks tasks,
            DesiredReleases desired,
            ScheduledProcesses scheduled,
            EnvSecrets secrets) {
        this.queries = queries;
        this.tasks = tasks;
        this.desired = desired;
        this.scheduled = scheduled;
        this.secrets = secrets;
    }

    static void check(Request request) {
        List<String> argv = request.argv();
        new Checks()
                .that(argv.stream().allMatch(Objects::nonNull), "/command", "must be a list of strings")
                .done();
        int bytes = argv.stream()
                .mapToInt(word -> word.getBytes(StandardCharsets.UTF_8).length)
                .sum();
        Integer timeout = request.timeoutSeconds();
        new Checks()
                .that(!request.isRescue() || request.command() == null, "/command", "must be absent with rescue")
                .that(request.isRescue() || !argv.equals(GuestTools.IDLE), "/command", "is reserved for rescue")
                .that(argv.size() <= Tasks.MAX_WORDS, "/command", "must have at most 64 words")
                .that(bytes <= MAX_COMMAND_BYTES, "/command", "must be at most 8 KiB")
                .that(argv.stream().noneMatch(word -> word.indexOf('\0') >= 0), "/command", "must not contain NUL")
                .that(argv.isEmpty() || !argv.getFirst().isEmpty(), "/command", "must not start with an empty word")
                .that(
                        timeout == null || (timeout >= 1 && timeout <= MAX_TIMEOUT_SECONDS),
                        "/timeout_seconds",
                        "must be between 1 second and 24 hours")
                .text("/reason", request.reason(), 500)
                .done();
    }

    /** Adds the task to the draft and returns its process. */
    ProcessSpec create(Draft draft, String id, Env env, Request request) {
        // Both came with the same feature level. An older leader would pass the command to the image's entrypoint.
        if (request.isRescue() && !desired.restartsSelectively()) {
            throw new ProblemException(Problem.of(
                    ErrorCode.NOT_SUPPORTED, "rescue tasks are available once the upgrade of the cluster is complete"));
        }

        DesiredProcess process = process(env, request.processType());
        String name = process.desired().processType();
        boolean ownCommand = request.argv().isEmpty();
        int timeout = ownCommand ? claimScheduledRun(draft, env, name) : DEFAULT_TIMEOUT_SECONDS;
        if (queries.unfinished(env.id()).size() >= MAX_UNFINISHED) {
            throw new ProblemException(Problem.of(
                            ErrorCode.EXEC_LIMIT, "the environment already has " + MAX_UNFINISHED + " unfinished tasks")
                    .withHint("vt tasks list --env " + env.name()));
        }
        String reason = Objects.requireNonNullElse(request.reason(), "").strip();
        try (SecretBundle known = secrets.of(env.id())) {
            TaskEvent.Created created = new TaskEvent.Created(
                    ownCommand ? TaskKind.SCHEDULED : TaskKind.RUN,
                    name,
                    process.release().id(),
                    queries.deployedEnvName(env.id(), name).orElse(env.name()),
                    request.isRescue() ? GuestTools.IDLE : ArgvRedaction.redact(request.argv(), known),
                    Objects.requireNonNullElse(request.timeoutSeconds(), timeout),
                    null,
                    null,
                    reason.isEmpty() ? null : ArgvRedaction.redact(reason, known));
            tasks.create(draft, id, env.owner(), created, request.argv());
        } catch (MasterKeyUnavailableException e) {
            throw new ProblemException(Problem.of(ErrorCode.MASTER_KEY_UNAVAILABLE, "the master key is not available"));
        }
        return process.spec();
    }

    /** Without a name: {@code web}, or else the first process, as for a release command. */
    private DesiredProcess process(Env env, @Nullable String name) {
        SortedMap<String, DesiredProcess> all = new TreeMap<>(desired.processes(env));
        all.values().removeIf(each -> each.spec().servesVolumes());
        if (all.isEmpty()) {
            throw new ProblemException(Problem.of(ErrorCode.INVALID_STATE, "no release is deployed to " + env.name())
                    .withHint("vt deploy --env " + env.name()));
        }
        String wanted = name != null ? name : all.containsKey("web") ? "web" : all.firstKey();
        DesiredProcess process = all.get(wanted);
        if (process == null) {
            throw new ProblemException(
                    Problem.of(ErrorCode.UNKNOWN_PROCESS_TYPE, "the environment has no such process type")
                            .withDetails(Map.of("process_types", List.copyOf(all.keySet()))));
        }
        return process;
    }

    /** Refuses a run that would overlap another, and returns the process's timeout in seconds. */
    private int claimScheduledRun(Draft draft, Env env, String name) {
        ScheduledProcesses.Entry process = scheduled.of(env.id()).stream()
                .filter(entry -> entry.processType().equals(name))
                .findFirst()
                .orElseThrow(() -> new ProblemException(Problem.of(
                                ErrorCode.INVALID_ARGUMENT,
                                "process " + name + " has no schedule, so a command is required")
                        .withHint("vt run --process " + name + " -- COMMAND")));
        draft.require(queries.schedule(env.id(), name).unchanged());
        queries.activeRun(env.id(), name, draft.now()).ifPresent(active -> {
            throw new ProblemException(
                    Problem.of(ErrorCode.INVALID_STATE, "run " + active.id() + " of process " + name + " has not ended")
                            .withHint("vt tasks describe " + active.id()));
        });
        return Math.toIntExact(process.timeout().toSeconds());
    }
}
