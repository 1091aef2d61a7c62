package dev.vt.agent.instance;

import dev.vt.agent.actor.Mailbox;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.runtime.channel.GuestChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether a running workload is ready. Probes run one at a time on their own threads and return their
 * results as messages, which {@link HealthTracker} evaluates. Used by the instance's thread.
 *
 * <p>A boot stays {@code STARTING} until it is ready for the first time; until then failed probes only set the reported
 * reason. A workload without a health check is ready once it has run for two seconds and its declared ports accept
 * connections, and is not probed again.
 */
final class HealthChecks {
    private static final Duration READY_UNCHECKED = Duration.ofSeconds(2);
    private static final Duration EARLY_PERIOD = Duration.ofSeconds(5);
    /** For workloads from servers that do not send the manifest's value: the longest that their manifests may set. */
    private static final int MAX_STARTUP_TIMEOUT_S = 1800;
    /** A declared port is reported as closed only after this time, so that an ordinary start reports nothing. */
    private static final int PORT_GRACE_S = 5;

    private final NodeServices node;
    private final Mailbox<InstanceMessage> mailbox;
    /** Null while no workload is running. */
    private @Nullable HealthTracker tracker;

    private @Nullable ReadinessFailure lastFailure;
    private Instant nextProbe = Instant.MAX;
    private boolean probing;

    HealthChecks(NodeServices node, Mailbox<InstanceMessage> mailbox) {
        this.node = node;
        this.mailbox = mailbox;
    }

    /** Starts probing a workload that has started or was adopted. */
    void begin(Instant now) {
        tracker = HealthTracker.from(now);
        lastFailure = null;
        nextProbe = now;
        probing = false;
    }

    void end() {
        tracker = null;
    }

    boolean isProbing() {
        return probing;
    }

    /** Schedules an immediate probe after the VM was paused. */
    void probeNow(Instant now) {
        nextProbe = now;
    }

    /** Returns the checks that must pass: the health check, or a connection to each declared port. */
    private static List<WorkloadSpec.Health> checks(InstanceRecord known) {
        WorkloadSpec spec = known.workload();
        if (spec.health() != null) {
            return List.of(spec.health());
        }
        if (known.phase() != Phase.STARTING
                || spec.startup() == null
                || !spec.startup().awaitPorts()) {
            return List.of();
        }
        return spec.network().ports().stream()
                .filter(port -> port.protocol().equals("tcp"))
                .map(port -> new WorkloadSpec.Health("tcp", port.port(), null, 1, 2, PORT_GRACE_S, 1, 1))
                .toList();
    }

    private static Instant afterStart(InstanceRecord known, Duration time) {
        Long started = known.requireBoot().startedMs();
        return started == null ? Instant.MAX : Instant.ofEpochMilli(started).plus(time);
    }

    /** Returns when a starting workload without checks becomes ready; {@link Instant#MAX} for any other workload. */
    static Instant readyUnchecked(InstanceRecord known) {
        return known.phase() == Phase.STARTING && checks(known).isEmpty()
                ? afterStart(known, READY_UNCHECKED)
                : Instant.MAX;
    }

    /** Returns when {@link #probeIfDue} next has work. */
    Instant nextProbe(InstanceRecord known) {
        boolean resuming = known.isDormant() && known.phase() == Phase.READY;
        if (probing || resuming || checks(known).isEmpty()) {
            return Instant.MAX;
        }
        Instant earliest = known.workload().health() == null && !known.isDormant()
                ? afterStart(known, READY_UNCHECKED)
                : nextProbe;
        return earliest.isAfter(nextProbe) ? earliest : nextProbe;
    }

    void probeIfDue(InstanceRecord known, Optional<GuestChannel> channel, Instant now) {
        if (now.isBefore(nextProbe(known))) {
            return;
        }
        probing = true;
        String bootId = known.requireBoot().bootId();
        Thread.ofVirtual().name("probe/" + known.id()).start(() -> {
            try {
                mailbox.put(new InstanceMessage.Probed(bootId, firstFailure(known, channel)));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private Optional<ReadinessFailure> firstFailure(InstanceRecord known, Optional<GuestChannel> channel)
            throws InterruptedException {
        WorkloadSpec spec = known.workload();
        // An ordinary start must prove that the workload is reachable over the network.
        boolean throughGuest =
                known.isDormant() || (known.maySleep() && known.phase() != Phase.STARTING && channel.isPresent());
        NodeServices.Probe probe = throughGuest ? node.sleep().probe() : node.probe();
        for (WorkloadSpec.Health check : checks(known)) {
            Optional<String> failure = probe.check(spec, check, channel);
            if (failure.isPresent()) {
                return Optional.of(ReadinessFailure.of(failure.get(), check.port(), spec.health() != null));
            }
        }
        return Optional.empty();
    }

    /** Applies a probe result. Returns the record with the resulting phase and reason, which may be unchanged. */
    InstanceRecord applyResult(InstanceMessage.Probed probed, InstanceRecord known, Instant now) {
        probing = false;
        HealthTracker before = tracker;
        BootRecord boot = known.boot();
        if (before == null
                || boot == null
                || !boot.bootId().equals(probed.bootId())
                || !known.phase().isRunning()
                || checks(known).isEmpty()) {
            return known;
        }
        WorkloadSpec.Health check = checks(known).getFirst();
        HealthTracker after = probed.failure().isPresent() ? before.miss(check, now) : before.hit(check);
        tracker = after;
        probed.failure().ifPresent(failure -> lastFailure = failure);
        boolean healthy = Boolean.TRUE.equals(after.healthy());
        boolean starting = known.phase() == Phase.STARTING && !healthy;
        nextProbe = now.plus(starting ? startingInterval(check, boot, now) : Duration.ofSeconds(check.intervalS()));
        if (healthy) {
            return known.phase() == Phase.READY ? known : known.ready(now.toEpochMilli());
        }
        ReadinessFailure why = failure();
        if (starting) {
            return shouldReport(why, after.healthy() != null, known, now)
                    ? known.withHistory(known.history().withReason(why.reason(), why.detail()))
                    : known;
        }
        return after.healthy() != null && known.phase() == Phase.READY ? known.unready(why) : known;
    }

    /**
     * Whether a boot that has not been ready yet should report this cause now. Each report is an event, so a health check that alternates
     * between kinds of failure is reported once.
     *
     * @param failed the check has failed often enough, after its grace period
     */
    private static boolean shouldReport(ReadinessFailure why, boolean failed, InstanceRecord known, Instant now) {
        RestartHistory reported = known.history();
        if (reported.reason().equals(why.reason())) {
            return !why.reason().equals(ReadinessFailure.HEALTHCHECK_FAILED)
                    && !reported.detail().equals(why.detail());
        }
        // A listener on loopback fails a deploy early, so it is reported, and withdrawn, without the grace period.
        return failed
                || reported.reason().equals(ReadinessFailure.LISTENS_ON_LOOPBACK)
                || (why.reason().equals(ReadinessFailure.LISTENS_ON_LOOPBACK)
                        && !now.isBefore(afterStart(known, EARLY_PERIOD)));
    }

    /** Probes a newly started workload more often, so that readiness is detected promptly. */
    private static Duration startingInterval(WorkloadSpec.Health check, BootRecord boot, Instant now) {
        Long started = boot.startedMs();
        boolean young = started == null || now.toEpochMilli() - started < EARLY_PERIOD.toMillis();
        Duration wanted = young ? Duration.ofMillis(200) : Duration.ofSeconds(1);
        Duration interval = Duration.ofSeconds(Math.max(1, check.intervalS()));
        return wanted.compareTo(interval) <= 0 ? wanted : interval;
    }

    /**
     * Returns whether the workload has been unhealthy long enough to restart it. Until a boot is first ready, only the
     * start-up timeout applies.
     */
    boolean needsRestart(InstanceRecord known, Instant now) {
        WorkloadSpec.Health check = known.workload().health();
        HealthTracker current = tracker;
        if (check == null || current == null) {
            return false;
        }
        if (known.phase() != Phase.STARTING) {
            return current.needsRestart(check, now);
        }
        WorkloadSpec.Startup startup = known.workload().startup();
        Duration timeout = Duration.ofSeconds(startup == null ? MAX_STARTUP_TIMEOUT_S : startup.timeoutS());
        return Boolean.FALSE.equals(current.healthy()) && !now.isBefore(afterStart(known, timeout));
    }

    /** Returns the cause of the last failed probe. */
    ReadinessFailure failure() {
        return Objects.requireNonNullElse(lastFailure, new ReadinessFailure(ReadinessFailure.HEALTHCHECK_FAILED, ""));
    }
}
