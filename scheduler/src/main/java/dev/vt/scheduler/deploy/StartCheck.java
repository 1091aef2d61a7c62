package dev.vt.scheduler.deploy;

import dev.vt.scheduler.view.InstanceStatus;
import dev.vt.scheduler.view.Reasons;
import dev.vt.scheduler.view.RestartPolicy;
import dev.vt.scheduler.view.RolloutRules;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Distinguishes a process that cannot start from one that starts slowly. Pure.
 *
 * <p>Faults of a node, such as a failed image pull, are left to the scheduler, which tries other nodes. A VM that does not
 * boot counts as a failure once the instance that replaced a failed one does not boot either.
 *
 * @param instances the instances of the group's desired specification
 */
public record StartCheck(RolloutRules rollout, RestartPolicy restart, List<InstanceStart> instances) {
    /** A process may exit and restart for this long, for example while its database starts. */
    static final Duration EXIT_GRACE = Duration.ofSeconds(25);

    /** The latest boot gets this long to become ready. */
    static final Duration BOOT_GRACE = Duration.ofSeconds(5);

    /** Entrypoints of database images run a temporary server on the loopback address while they initialize. */
    static final Duration LOOPBACK_GRACE = Duration.ofSeconds(20);

    private static final String LISTENS_ON_LOOPBACK = "listens_on_loopback";
    private static final String CRASH_LOOP = "crash_loop_backoff";
    private static final String OOM_KILLED = "oom_killed";
    private static final String PRESTART_FAILED = "prestart_failed";
    private static final String DRIVER_START_FAILED = "driver_start_failed";
    private static final Set<String> EXITS = Set.of(Reasons.EXITED, OOM_KILLED, PRESTART_FAILED);

    public StartCheck {
        instances = List.copyOf(instances);
    }

    /** @param since when the rollout started; an instance that is older gets its grace again from then */
    public Optional<StartFailure> failure(Instant since, Instant now) {
        return instances.stream()
                .filter(instance -> failed(instance, since, now) || replacementDoesNotBoot(instance, since, now))
                .findFirst()
                .map(StartCheck::describe);
    }

    /**
     * The earliest time at which the deploy may time out: neither the startup timeout nor {@code min_ready_seconds} is cut short. Empty once an instance of
     * this rollout has used up its startup timeout, so that replacements cannot extend a deploy forever.
     */
    public Optional<Instant> startingUntil(Instant since) {
        if (instances.stream().anyMatch(instance -> timedOut(instance, since))) {
            return Optional.empty();
        }
        return instances.stream()
                .filter(instance -> instance.replacedAt() == null)
                .map(instance -> instance.firstReadyAt() == null
                        ? startupDeadline(instance)
                        : instance.firstReadyAt()
                                .plusSeconds((long) rollout.minReadySeconds() + rollout.progressTimeoutSeconds()))
                .max(Instant::compareTo);
    }

    private boolean timedOut(InstanceStart instance, Instant since) {
        Instant replacedAt = instance.replacedAt();
        return replacedAt != null
                && instance.firstReadyAt() == null
                && !replacedAt.isBefore(since)
                && !replacedAt.isBefore(startupDeadline(instance));
    }

    private Instant startupDeadline(InstanceStart instance) {
        return instance.allocatedAt().plusSeconds(rollout.startupTimeoutSeconds());
    }

    /** A later failure of an instance that has been ready is an incident, not a failed start. */
    private boolean starting(InstanceStart instance, Instant at) {
        return instance.firstReadyAt() == null || at.isBefore(startupDeadline(instance));
    }

    private boolean failed(InstanceStart instance, Instant since, Instant now) {
        Instant replacedAt = instance.replacedAt();
        if (replacedAt != null) {
            return (exited(instance) || instance.reason().equals(LISTENS_ON_LOOPBACK))
                    && starting(instance, replacedAt)
                    && !replacedAt.isBefore(since)
                    && !anyReadySince(replacedAt);
        }
        return switch (instance.status()) {
            case STOPPED -> restart != RestartPolicy.ALWAYS && Objects.requireNonNullElse(instance.exitCode(), 0) != 0;
            case FAILED -> exited(instance) && starting(instance, now);
            case BOOTING ->
                starting(instance, now) && (keepsExiting(instance, since, now) || onLoopback(instance, now));
            case ALLOCATED, READY, DRAINING -> false;
        };
    }

    private boolean replacementDoesNotBoot(InstanceStart instance, Instant since, Instant now) {
        boolean failing = instance.status() == InstanceStatus.FAILED
                || (instance.status() == InstanceStatus.BOOTING
                        && !now.isBefore(instance.allocatedAt().plus(EXIT_GRACE)));
        return failing
                && instance.replacedAt() == null
                && instance.firstReadyAt() == null
                && cause(instance).equals(DRIVER_START_FAILED)
                && instances.stream().anyMatch(earlier -> isFailedPredecessor(earlier, instance, since));
    }

    private boolean isFailedPredecessor(InstanceStart earlier, InstanceStart instance, Instant since) {
        Instant replacedAt = earlier.replacedAt();
        return replacedAt != null
                && earlier.firstReadyAt() == null
                && !replacedAt.isBefore(since)
                && !replacedAt.isAfter(instance.allocatedAt())
                && !anyReadySince(replacedAt);
    }

    private boolean anyReadySince(Instant since) {
        return instances.stream()
                .anyMatch(other ->
                        other.firstReadyAt() != null && other.firstReadyAt().isAfter(since));
    }

    /** After exactly one restart, a node's report is the same for a second exit and for a slow second boot. */
    private static boolean keepsExiting(InstanceStart instance, Instant since, Instant now) {
        Instant start = instance.allocatedAt().isAfter(since) ? instance.allocatedAt() : since;
        return exited(instance)
                && instance.restarts() != 1
                && !now.isBefore(start.plus(EXIT_GRACE))
                && !now.isBefore(instance.statusSince().plus(BOOT_GRACE));
    }

    private static boolean onLoopback(InstanceStart instance, Instant now) {
        return instance.reason().equals(LISTENS_ON_LOOPBACK)
                && !now.isBefore(instance.statusSince().plus(LOOPBACK_GRACE));
    }

    private static boolean exited(InstanceStart instance) {
        return EXITS.contains(cause(instance));
    }

    /** The detail of a crash loop is the reason of its last exit, and may continue with a colon and its detail. */
    private static String cause(InstanceStart instance) {
        return instance.reason().equals(CRASH_LOOP) ? instance.detail().split(": ", 2)[0] : instance.reason();
    }

    private static StartFailure describe(InstanceStart instance) {
        String detail = instance.reason().equals(CRASH_LOOP)
                ? instance.detail().replaceFirst("^[^:]*(: )?", "")
                : instance.detail();
        String what = switch (cause(instance)) {
            case LISTENS_ON_LOOPBACK -> "is not reachable: " + detail;
            case DRIVER_START_FAILED ->
                "replaced a failed instance and could not boot" + (detail.isEmpty() ? "" : " (" + detail + ")");
            case OOM_KILLED -> "ran out of memory; raise resources.memory";
            case PRESTART_FAILED -> "failed in a prestart command" + (detail.isEmpty() ? "" : " (" + detail + ")");
            default ->
                "exited" + (instance.exitCode() == null ? "" : " with code " + instance.exitCode())
                        + (detail.isEmpty() || detail.startsWith("code ") ? "" : " (" + detail + ")");
        };
        boolean finalExit = instance.status() == InstanceStatus.STOPPED && instance.replacedAt() == null;
        String after = finalExit
                ? "; its restart.policy does not restart it"
                : instance.restarts() > 1 ? "; restarted " + instance.restarts() + " times" : "";
        return new StartFailure(
                instance.id(),
                cause(instance).isEmpty() ? Reasons.EXITED : cause(instance),
                "instance " + instance.id() + " " + what + after,
                instance.exitCode());
    }
}
