package dev.vt.control.deploy.rollout;

import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.release.Releases;
import dev.vt.control.compute.task.Task;
import dev.vt.control.compute.task.TaskStatus;
import dev.vt.control.compute.task.Tasks;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Applies a deploy when its release command has succeeded, and fails it otherwise. Until then the deploy has changed nothing, so
 * scaling and replacements still use the old release. Runs on its reconciler thread only.
 */
final class ReleaseGate implements Reconciler {
    static final String COMMAND_FAILED = "release_command_failed";

    private static final Duration IDLE_PERIOD = Duration.ofMinutes(1);
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final int MAX_MESSAGE = 1000;

    private final Deploys deploys;
    private final DeployWriter writer;
    private final Envs envs;
    private final Releases releases;
    private final Tasks tasks;
    private final SystemMutations system;
    private volatile boolean retry;

    ReleaseGate(
            Deploys deploys, DeployWriter writer, Envs envs, Releases releases, Tasks tasks, SystemMutations system) {
        this.deploys = deploys;
        this.writer = writer;
        this.envs = envs;
        this.releases = releases;
        this.tasks = tasks;
        this.system = system;
    }

    @Override
    public String name() {
        return "release-gate";
    }

    @Override
    public Duration period() {
        return retry ? RETRY : IDLE_PERIOD;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals(Tasks.FINISHED);
    }

    @Override
    public ReconcileReport reconcile() {
        retry = true;
        List<Deploy> gated = deploys.open().stream().filter(Deploy::gated).toList();
        int changed = 0;
        List<String> problems = new ArrayList<>();
        for (Deploy deploy : gated) {
            SystemMutations.Outcome outcome = attempt(deploy, this::decide);
            if (outcome instanceof SystemMutations.Outcome.Refused(Problem problem) && isPermanent(problem)) {
                String message = "the release command succeeded, but the deploy cannot be applied: " + problem.detail();
                outcome = attempt(
                        deploy,
                        (draft, current) -> fail(draft, current, problem.code().code(), message));
            }
            switch (outcome) {
                case SystemMutations.Outcome.Applied _ -> changed++;
                case SystemMutations.Outcome.Unchanged _ -> {}
                case SystemMutations.Outcome.Refused(Problem problem) ->
                    problems.add(deploy.id() + ": " + problem.code().code());
            }
        }
        retry = !problems.isEmpty();
        return new ReconcileReport(gated.size(), changed, problems);
    }

    private static boolean isPermanent(Problem problem) {
        return !problem.code().retryable() && problem.code() != ErrorCode.CONCURRENT_UPDATE;
    }

    /** Reads the deploy again for each attempt, and does nothing once it is past the gate. */
    private SystemMutations.Outcome attempt(Deploy deploy, BiConsumer<Draft, Deploy> change) {
        return system.asSystem("deploy-controller", draft -> {
            try {
                deploys.find(org(deploy), deploy.id())
                        .filter(Deploy::gated)
                        .ifPresent(current -> change.accept(draft, current));
            } catch (ProblemException e) {
                draft.refuse(e.problem());
            }
        });
    }

    private void decide(Draft draft, Deploy deploy) {
        Optional<Task> task = tasks.find(Objects.requireNonNull(deploy.gate()).taskId());
        if (task.isPresent() && !task.get().status().isFinal()) {
            return;
        }
        if (task.isEmpty() || task.get().status() != TaskStatus.SUCCEEDED) {
            fail(
                    draft,
                    deploy,
                    COMMAND_FAILED,
                    "release command " + task.map(Task::detail).orElse("has no result"));
            return;
        }
        Env env = envs.require(org(deploy), Objects.requireNonNull(deploy.row().envId()));
        // Two deploys that were created concurrently did not see each other.
        String newest = deploys.newest(env.id()).orElse(deploy).id();
        if (newest.equals(deploy.id())) {
            writer.resume(draft, env, releases.require(org(deploy), deploy.releaseId()), deploy);
        } else {
            deploys.changeStatus(draft, deploy, DeployStatus.SUPERSEDED, null, "superseded by deploy " + newest);
        }
    }

    private void fail(Draft draft, Deploy deploy, String reason, String message) {
        deploys.changeStatus(
                draft,
                deploy,
                DeployStatus.FAILED,
                reason,
                message.substring(0, Math.min(message.length(), MAX_MESSAGE)));
    }

    private static OrgScope org(Deploy deploy) {
        return new OrgScope(Objects.requireNonNull(deploy.row().orgId()));
    }
}
