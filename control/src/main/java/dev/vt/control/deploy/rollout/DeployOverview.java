package dev.vt.control.deploy.rollout;

import dev.vt.control.compute.placement.GroupStatus;
import dev.vt.control.compute.placement.GroupStatuses;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.overview.RunningOperation;
import dev.vt.control.framework.overview.Subject;
import dev.vt.eventlog.Owner;
import dev.vt.scheduler.Gap;
import dev.vt.scheduler.deploy.StartFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reports failed deploys, processes that lack instances, and the deploys in progress. Thread-safe. */
record DeployOverview(Deploys deploys, GroupStatuses processes) {
    private static final Access READ = Access.org("envs:read");

    List<OverviewSource> sources() {
        return List.of(
                OverviewSource.problems("deploys", READ, this::failedDeploys),
                new OverviewSource.Problems("instances", READ, this::missingInstances),
                OverviewSource.operations("deploys", READ, this::operations));
    }

    private List<ActiveProblem> failedDeploys() {
        return deploys.newestOfEachEnv().stream()
                .filter(deploy -> deploy.status() == DeployStatus.FAILED)
                .map(deploy -> ActiveProblem.error(
                        "deploy_failed",
                        Subject.env(deploy.owner()),
                        "the last " + deploy.kind() + " failed",
                        ActiveProblem.cause(deploy.detail(), deploy.reasonCode()),
                        "vt deploys describe " + deploy.id()))
                .toList();
    }

    private List<ActiveProblem> missingInstances(Predicate<Owner> visible) {
        List<Deploy> newest = deploys.newestOfEachEnv().stream()
                .filter(deploy -> visible.test(deploy.owner()))
                .toList();
        Map<String, List<GroupStatus>> byEnv =
                processes.ofEnvs(newest.stream().map(DeployOverview::envId).collect(Collectors.toSet()));
        List<ActiveProblem> problems = new ArrayList<>();
        for (Deploy deploy : newest) {
            for (GroupStatus process : byEnv.getOrDefault(envId(deploy), List.of())) {
                problem(Subject.env(deploy.owner()), process, !deploy.status().isFinal())
                        .map(problem -> process.unknown().isEmpty()
                                ? problem
                                : problem.causedByNode(
                                        process.unknown().getFirst().nodeName()))
                        .ifPresent(problems::add);
            }
        }
        return problems;
    }

    private static String envId(Deploy deploy) {
        return Objects.requireNonNull(deploy.owner().envId());
    }

    private static Optional<ActiveProblem> problem(Subject env, GroupStatus process, boolean deploying) {
        String summary = process.ready() + " of " + process.wanted() + " "
                + process.key().processType() + " instances are ready";
        if (process.failure().isPresent()) {
            StartFailure failure = process.failure().get();
            return Optional.of(ActiveProblem.error(
                    "instances_failing",
                    env,
                    summary,
                    ActiveProblem.cause(failure.detail(), failure.reason()),
                    "vt instances diagnose " + failure.instanceId()));
        }
        String detail = process.detail().orElse(null);
        if (process.gap().filter(Gap::blocked).isPresent()) {
            return Optional.of(ActiveProblem.error("instances_blocked", env, summary, detail, "vt status"));
        }
        // A rollout lacks instances until it ends, but not because of a node that stopped reporting.
        boolean expected = deploying && process.unknown().isEmpty();
        return process.ready() + process.completed() >= process.wanted() || expected
                ? Optional.empty()
                : Optional.of(ActiveProblem.warning("instances_missing", env, summary, detail, "vt status"));
    }

    private List<RunningOperation> operations() {
        return deploys.open().stream()
                .map(deploy -> new RunningOperation(
                        deploy.id(),
                        RunningOperation.Kind.DEPLOY,
                        deploy.kind(),
                        Subject.env(deploy.owner()),
                        deploy.status() == DeployStatus.QUEUED,
                        deploy.detail(),
                        deploy.row().createdAt(),
                        "vt deploys describe " + deploy.id()))
                .toList();
    }
}
