package dev.vt.scheduler.deploy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The state transitions of a deploy, as a pure function.
 *
 * <pre>
 * queued ──► rolling ──► succeeded | failed
 *    └──────────┴──────► superseded
 * </pre>
 */
public final class DeployProgress {
    private DeployProgress() {}

    /**
     * A change of a deploy's status.
     *
     * @param message the reason, for users and programs; may be empty
     * @param detail one sentence with the cause of a failure; otherwise empty
     */
    public record Transition(DeployStatus status, String message, String detail) {
        public Transition(DeployStatus status, String message) {
            this(status, message, "");
        }
    }

    /**
     * Returns the transitions that are due, in order; none for a terminal state. A queued deploy whose target is
     * already reached takes two.
     */
    public static List<Transition> due(DeployView deploy, Instant now) {
        List<Transition> due = new ArrayList<>(2);
        if (deploy.status().terminal()) {
            return due;
        }
        List<DeployView.Target> targets =
                deploy.targets().stream().filter(target -> !target.superseded()).toList();
        if (targets.isEmpty()) {
            due.add(new Transition(DeployStatus.SUPERSEDED, "a newer deploy covers all process types"));
            return due;
        }
        Instant rollingSince = deploy.statusSince();
        if (deploy.status() == DeployStatus.QUEUED) {
            if (!targets.stream().allMatch(DeployView.Target::desiredSet)) {
                return due;
            }
            due.add(new Transition(DeployStatus.ROLLING, rollingMessage(targets)));
            rollingSince = now;
        }
        if (targets.stream().allMatch(DeployView.Target::reached)) {
            due.add(new Transition(DeployStatus.SUCCEEDED, ""));
        } else {
            failure(targets, rollingSince, now).ifPresent(due::add);
        }
        return due;
    }

    /** Returns when the result of {@link #due} may change without any event. */
    public static Optional<Instant> wakeAt(DeployView deploy) {
        if (deploy.status() != DeployStatus.ROLLING) {
            return Optional.empty();
        }
        return deploy.targets().stream()
                .filter(target -> !target.superseded() && !target.reached())
                .map(target -> deadline(target, deploy.statusSince()))
                .min(Instant::compareTo);
    }

    private static String rollingMessage(List<DeployView.Target> targets) {
        List<String> first = targets.stream()
                .filter(DeployView.Target::drainsFirst)
                .map(DeployView.Target::processType)
                .toList();
        return first.isEmpty() ? "" : "surge does not fit, old instances stop first: " + String.join(", ", first);
    }

    private static Optional<Transition> failure(List<DeployView.Target> targets, Instant rollingSince, Instant now) {
        for (DeployView.Target target : targets) {
            if (target.startFailure().isPresent() && !target.reached()) {
                StartFailure failure = target.startFailure().get();
                return failed("start_failed:" + failure.reason(), target, "did not start: " + failure.detail());
            }
            if (target.retryLimit().isPresent() && !target.reached()) {
                String reason = target.retryLimit().get();
                return failed("retry_limit:" + reason, target, "failed too often; the last reason was " + reason);
            }
        }
        // Progress in any group keeps the deploy alive; the timeout applies to the deploy as a whole.
        boolean anyMoving = targets.stream()
                .anyMatch(target ->
                        !target.reached() && deadline(target, rollingSince).isAfter(now));
        if (anyMoving) {
            return Optional.empty();
        }
        for (DeployView.Target target : targets) {
            if (!target.reached() && target.blocked().isPresent()) {
                String reason = target.blocked().get();
                return failed("blocked:" + reason, target, "could not be placed on a node: " + reason);
            }
        }
        DeployView.Target late =
                targets.stream().filter(target -> !target.reached()).findFirst().orElseThrow();
        return failed(
                "progress_timeout",
                late,
                "made no progress for " + late.progressTimeoutSeconds() + " s; " + late.matchingReady() + " of "
                        + late.wanted() + " instances are ready");
    }

    private static Instant deadline(DeployView.Target target, Instant rollingSince) {
        Instant last = target.lastProgress().filter(rollingSince::isBefore).orElse(rollingSince);
        Instant timeout = last.plusSeconds(target.progressTimeoutSeconds());
        return target.startingUntil().filter(timeout::isBefore).orElse(timeout);
    }

    private static Optional<Transition> failed(String message, DeployView.Target target, String what) {
        return Optional.of(
                new Transition(DeployStatus.FAILED, message, "process " + target.processType() + " " + what));
    }
}
