package dev.vt.agent.instance;

import dev.vt.agent.actor.Mailbox;
import dev.vt.agent.boot.BootDeadlines;
import dev.vt.agent.boot.BootJob;
import dev.vt.agent.boot.BootOutcome;
import dev.vt.agent.boot.BootOutcome.PlatformFailure;
import dev.vt.agent.boot.VmProvisioner;
import dev.vt.agent.log.LogOrigin;
import dev.vt.api.node.RunOnce;
import dev.vt.api.node.SleepStatus;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmState;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.GuestMetrics;
import dev.vt.runtime.channel.GuestStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts, adopts and ends the boots of one instance, one at a time, and applies the events of the boot job and the
 * guest. {@link InstanceActor} decides when. Used by the actor's thread; any thread may call {@link #metrics}.
 */
final class BootLifecycle {
    private static final Logger log = LoggerFactory.getLogger(BootLifecycle.class);

    private final String id;
    private final NodeServices node;
    private final Mailbox<InstanceMessage> mailbox;
    private final InstanceState state;
    private final HealthChecks health;
    private final TemporaryPause temporaryPause;
    private final BootListener listener;
    private final InstanceResources resources;
    private final GuestConnection link;

    private @Nullable BootJob job;
    private Instant startedBy = Instant.MAX;
    private @Nullable Instant vmExitedAt;
    private int watches;

    BootLifecycle(
            NodeServices node,
            Mailbox<InstanceMessage> mailbox,
            InstanceState state,
            HealthChecks health,
            TemporaryPause temporaryPause) {
        this.id = state.record().id();
        this.node = node;
        this.mailbox = mailbox;
        this.state = state;
        this.health = health;
        this.temporaryPause = temporaryPause;
        this.listener = new BootListener(node, mailbox, state);
        this.resources = new InstanceResources(id, node.host());
        this.link = new GuestConnection(
                id, () -> newJob(state.record().requireBoot().bootId(), true));
    }

    GuestConnection link() {
        return link;
    }

    InstanceResources resources() {
        return resources;
    }

    Optional<GuestMetrics> metrics() {
        return listener.metrics();
    }

    /** Returns the running boot job. While there is one, nothing else touches the VM. */
    Optional<BootJob> job() {
        return Optional.ofNullable(job);
    }

    /** Returns the deadline for the guest to start its workload. */
    Instant startedBy() {
        return startedBy;
    }

    /** Returns when this boot's VM was seen to exit. */
    Optional<Instant> vmExitedAt() {
        return Optional.ofNullable(vmExitedAt);
    }

    /** Clears the job and VM state when the actor starts or restarts. */
    void reset() {
        vmExitedAt = null;
        job = null;
    }

    /** Stops storing the guest's log. Called after the last channel is closed, when the agent stops. */
    void close() {
        listener.close();
    }

    void begin() {
        if (driver().state(id).phase() != VmState.Phase.ABSENT) {
            cleanUp();
        }
        InstanceRecord known = state.record();
        BootRecord last = known.boot();
        if (last != null && RunOnce.appliesTo(known.workload()) && known.phase() != Phase.BACKOFF) {
            // The agent or the host restarted during a boot, and the command may have run. Only a wait for secrets
            // backs off.
            state.note(
                    last.outcome() == null
                            ? known.withBoot(last.withOutcome(new PlatformFailure("exited", "node_restarted")))
                            : known);
            end();
            return;
        }
        int number = last == null ? 1 : last.number() + 1;
        BootRecord boot = BootRecord.create(node.ids().next("boot"), number, node.hostBootId(), now().toEpochMilli());
        RestartHistory history = last == null || known.isDormant()
                ? known.history()
                : known.history().restarted();
        watches++;
        vmExitedAt = null;
        health.end();
        state.save(known.withBoot(boot).withHistory(history).withPhase(Phase.PREPARING));
        BootJob next = newJob(boot.bootId(), false);
        job = next;
        next.start();
    }

    /** Adopts an existing VM and reopens its channel. */
    void adopt(BootRecord boot) {
        InstanceRecord known = state.record();
        log.info("instance adopted instance={} boot={} phase={}", id, boot.bootId(), known.phase());
        long bytes = driver().selfTest().hostBytes(known.workload().resources().memoryBytes());
        node.host().memory().reserveUnchecked(id, bytes);
        node.host().network().adopt(id, known.workload().network());
        watch();
        if (!known.phase().isPaused()) {
            link.reopenNow(now());
        }
        startedBy = now().plus(deadlines().started(known.workload()));
        if (known.phase().isRunning()) {
            // The previous agent process may have exited before it notified the volumes.
            node.host().volumes().started(id);
            health.begin(now());
        }
    }

    private BootJob newJob(String bootId, boolean reopen) {
        return new BootJob(node.host(), state.record().workload(), bootId, deadlines(), reopen, listener);
    }

    private BootDeadlines deadlines() {
        InstanceRecord known = state.record();
        return BootDeadlines.of(known.workload(), known.requireBoot().number());
    }

    void onMarked(InstanceMessage.Marked marked) {
        if (marked.job() != job) {
            return;
        }
        InstanceRecord known = state.record();
        if (marked.mark().equals(BootJob.CONVERTING)) {
            state.save(known.withHistory(known.history()
                    .withReason(
                            BootJob.CONVERTING, "copying a volume's files to a file system that a container can use")));
            return;
        }
        if (known.history().reason().equals(BootJob.CONVERTING) && marked.mark().equals("devices")) {
            known = known.withHistory(known.history().withReason("", ""));
        }
        InstanceRecord next = known.withBoot(known.requireBoot().marked(marked.mark(), marked.atMs()));
        if (marked.mark().equals("devices")) {
            state.save(next.withPhase(Phase.BOOTING));
        } else {
            state.note(next);
        }
    }

    void onBooted(BootJob by, GuestChannel channel) {
        if (by == job) {
            job = null;
            startedBy = now().plus(deadlines().started(state.record().workload()));
            watch();
        } else if (link.isReopenedBy(by)) {
            log.info("channel reopened instance={} boot={}", id, by.bootId());
        } else {
            channel.close();
            return;
        }
        link.opened(by, channel);
        if (by.isChannelLost()) {
            onChannelLost(by);
        }
    }

    void onJobFailed(BootJob failed, BootOutcome outcome) {
        if (link.isReopenedBy(failed)) {
            link.reopenFailed(now());
            return;
        }
        if (failed != job) {
            return;
        }
        job = null;
        InstanceRecord known = state.record();
        if (known.phase() == Phase.PREPARING || known.phase() == Phase.BOOTING) {
            BootRecord boot = known.requireBoot();
            if (boot.outcome() == null && !failed.isCancelled()) {
                state.note(known.withBoot(boot.withOutcome(outcome)));
            }
            end();
        } else if (known.phase().hasVm()) {
            // The guest reported its start first, so its workload runs and only the channel is missing.
            watch();
            link.reopenNow(now());
        }
    }

    void onChannelLost(BootJob opener) {
        Phase phase = state.record().phase();
        if (link.lost(opener) && phase.hasVm() && !phase.isPaused() && vmExitedAt == null) {
            link.reopenLater(now());
        }
    }

    void onVmExited(int watch) {
        if (watch == watches && vmExitedAt == null) {
            vmExitedAt = now();
        }
    }

    void onGuest(String bootId, GuestStatus status) {
        InstanceRecord known = state.record();
        BootRecord boot = known.boot();
        if (boot == null || !boot.bootId().equals(bootId) || !known.phase().hasVm()) {
            return;
        }
        switch (status) {
            case GuestStatus.ConfigApplied() -> {}
            case GuestStatus.Started(Map<String, Long> marks) -> onStarted(known, marks);
            case GuestStatus.Exited(int code, Optional<Integer> signal, boolean oom, String detail) ->
                remember(known, boot, new BootOutcome.Exited(code, signal.orElse(null), oom, detail));
            case GuestStatus.Failed(String reason, String detail, String message) -> {
                log.warn("guest failed instance={} reason={} detail={} message={}", id, reason, detail, message);
                remember(known, boot, new PlatformFailure(GuestReasons.reason(reason), GuestReasons.detail(detail)));
            }
        }
    }

    private void remember(InstanceRecord known, BootRecord boot, BootOutcome outcome) {
        if (boot.outcome() == null) {
            state.save(known.withBoot(boot.withOutcome(outcome)));
        }
    }

    private void onStarted(InstanceRecord known, Map<String, Long> guestMarks) {
        if (known.phase() != Phase.BOOTING) {
            return;
        }
        InstanceRecord started = known.started(now().toEpochMilli(), guestMarks);
        state.save(started);
        node.host().volumes().started(id);
        BootRecord boot = started.requireBoot();
        log.info("instance started instance={} boot={} marks={}", id, boot.bootId(), boot.marks());
        health.begin(now());
    }

    /** Ends the boot: removes the VM and its resources, then applies the restart policy. */
    void end() {
        InstanceRecord known = state.record();
        BootRecord boot = known.requireBoot();
        BootOutcome outcome = boot.end(driver().outOfMemory(id));
        cleanUp();
        if (known.wantsToRun() && known.sleepState() == SleepStatus.State.SLEEPING) {
            state.save(known.withPhase(Phase.SLEEPING));
            return;
        }
        boolean asked = !known.wantsToRun() && boot.outcome() == null;
        LogOrigin origin = LogOrigin.of(known.workload(), node.nodeId());
        WorkloadSpec spec = known.workload();
        String exit = ExitLine.of(
                outcome,
                spec.envId().isEmpty() ? null : spec.processType(),
                spec.resources().memoryBytes());
        node.logs().system(origin, boot.bootId(), asked ? "stopped" : exit);
        if (known.wantsToRun()) {
            restart(known, boot, outcome);
            return;
        }
        RestartHistory history = known.history().withNoAttempt();
        if (boot.outcome() != null) {
            history = history.ended(outcome);
        }
        state.save(known.withHistory(history.withReason("", "")).withPhase(Phase.STOPPED));
        log.info("instance stopped instance={} boot={}", id, boot.bootId());
    }

    private void restart(InstanceRecord known, BootRecord boot, BootOutcome outcome) {
        RestartPolicy.Decision decision = RestartPolicy.decide(
                known.workload().lifecycle(), known.history(), outcome, boot.readyFor(now()), now(), node.random());
        log.info(
                "instance ended instance={} boot={} reason={} detail={} then={}",
                id,
                boot.bootId(),
                outcome.reason(),
                outcome.detail(),
                decision.getClass().getSimpleName());
        switch (decision) {
            case RestartPolicy.Decision.Complete(RestartHistory history) -> {
                resources.releaseAll();
                state.save(known.withHistory(history).withPhase(Phase.STOPPED));
            }
            case RestartPolicy.Decision.Retry(RestartHistory history) ->
                state.save(known.withHistory(history).withPhase(Phase.BACKOFF));
            case RestartPolicy.Decision.Fail(RestartHistory history, String reason, String detail) ->
                state.save(known.withHistory(history.withReason(reason, detail)).withPhase(Phase.FAILED));
        }
    }

    void endUnbooted() {
        cleanUp();
        InstanceRecord known = state.record();
        state.save(known.withHistory(known.history().withNoAttempt()).withPhase(Phase.STOPPED));
    }

    void cleanUp() {
        watches++;
        link.end();
        health.end();
        temporaryPause.forget();
        startedBy = Instant.MAX;
        vmExitedAt = null;
        resources.releaseBoot(state.record().workload());
        if (!state.record().wantsToRun()) {
            resources.releaseAll();
        }
    }

    /** Removes a VM whose state has been saved. Its disks and its tap remain. */
    void removeSuspended() {
        watches++;
        health.end();
        driver().destroy(id);
        node.host().memory().release(id);
    }

    /** Reserves the host's memory for a VM that is about to wake. */
    void takeMemory() {
        InstanceRecord known = state.record();
        new VmProvisioner(
                        node.host(),
                        known.workload(),
                        driver(),
                        known.requireBoot().bootId())
                .takeMemory();
    }

    private void watch() {
        int watch = ++watches;
        Thread.ofVirtual().name("watch/" + id).start(() -> {
            try {
                while (!driver().awaitExit(id, Duration.ofMinutes(1))) {
                    if (mailbox.isClosed()) {
                        return;
                    }
                }
                mailbox.put(new InstanceMessage.VmExited(watch));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private VmDriver driver() {
        return node.host().driver(id, state.record().desired().workload());
    }

    private Instant now() {
        return node.timeline().instant();
    }
}
