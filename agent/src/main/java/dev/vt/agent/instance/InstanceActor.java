package dev.vt.agent.instance;

import dev.vt.agent.actor.Mailbox;
import dev.vt.agent.boot.BootJob;
import dev.vt.agent.boot.BootOutcome;
import dev.vt.agent.boot.BootOutcome.PlatformFailure;
import dev.vt.agent.state.StateFiles;
import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.api.node.NodePlan.DesiredState;
import dev.vt.runtime.Timeouts;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmState;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.GuestMetrics;
import dev.vt.runtime.channel.GuestStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the lifecycle of one instance on its own virtual thread. {@link #advance} compares desired and actual state
 * and takes one step; when no step is possible, the actor waits for a message or a deadline.
 */
final class InstanceActor {
    private static final Logger log = LoggerFactory.getLogger(InstanceActor.class);
    /** The time that edges need to learn that an instance is draining, unless its assignment sets another. */
    private static final Duration EDGES_NOTICE = Duration.ofSeconds(2);

    /** After the grace period, the guest still has to kill the workload and unmount its volumes. */
    private static final Duration STOP_MARGIN = Duration.ofSeconds(10);

    private static final Duration LAST_STATUS = Duration.ofSeconds(10);
    /** The actor replies only after the VMM has, and a pause whose reply is missed would not be ended by its caller. */
    private static final Duration REPLY_TIMEOUT = Timeouts.VMM.plus(Timeouts.EXIT);
    /**
     * Boot marks of a live-migrated VM. Its boot on this node starts at the moment that it was paused on the source.
     */
    static final String ARRIVED = "arrived";

    private static final String RESUMED = "went_on";

    private final String id;
    private final NodeServices node;
    private final Mailbox<InstanceMessage> mailbox;
    private final InstanceState state;
    private final BootLifecycle boots;
    private final GuestConnection link;
    private final HealthChecks health;
    private final TemporaryPause temporaryPause;
    private final SleepLifecycle sleep;

    private volatile boolean finished;

    InstanceActor(NodeServices node, InstanceRecord initial) {
        this.id = initial.id();
        this.node = node;
        this.mailbox = new Mailbox<>(16, node.timeline());
        this.state = new InstanceState(node, mailbox, initial);
        this.health = new HealthChecks(node, mailbox);
        this.temporaryPause = new TemporaryPause(id, this::driver);
        this.boots = new BootLifecycle(node, mailbox, state, health, temporaryPause);
        this.link = boots.link();
        this.sleep = new SleepLifecycle(node, mailbox, state, boots, health);
    }

    /** Sets the desired state, replacing older ones in the mailbox. Never blocks. */
    void desire(Assignment assignment) {
        mailbox.replace(
                m -> m instanceof InstanceMessage.Desire old
                        && old.assignment().generation() <= assignment.generation(),
                new InstanceMessage.Desire(assignment));
    }

    /**
     * Removes the instance from the plan. Takes effect after all queued messages, which {@link #record} may not reflect
     * yet. Never blocks.
     */
    void absent() {
        mailbox.replace(InstanceMessage.Absent.class::isInstance, new InstanceMessage.Absent());
    }

    /** Returns the current state. Any thread may call. */
    InstanceRecord record() {
        return state.record();
    }

    /** Returns the guest's channel if it is open. Callers borrow it and must not close it. */
    Optional<GuestChannel> channel() {
        return link.channel();
    }

    /** Corrects the guest's clock after a pause that the actor did not cause. Any thread may call. */
    void syncClock() {
        link.syncClock();
    }

    SleepLifecycle sleep() {
        return sleep;
    }

    Optional<GuestMetrics> metrics() {
        return boots.metrics();
    }

    /** Returns whether a VM exists or is about to, but cannot be paused for now. Any thread may call. */
    boolean isBusy() {
        InstanceRecord known = record();
        return switch (known.phase()) {
            case ALLOCATED, PREPARING, BOOTING, MOVING, DRAINING, STOPPING -> true;
            case STARTING, READY, UNREADY -> temporaryPause.isActive() || !known.wantsToRun();
            case PAUSED -> !known.wantsToPause();
            case SLEEPING, BACKOFF, FAILED, STOPPED -> false;
        };
    }

    /** Pauses the VM. It resumes at {@code until} at the latest, or earlier if the instance must stop. */
    Optional<TemporaryPause.Handle> pause(Instant until) {
        return askUninterruptibly(answer -> new InstanceMessage.Pause(until, answer), Optional.empty());
    }

    /** @return whether the VM stayed paused until this call */
    boolean resume(TemporaryPause.Handle hold) {
        return askUninterruptibly(answer -> new InstanceMessage.Resume(hold, answer), false);
    }

    /**
     * Persists that the VM stays paused until {@link #stay} or {@link #leave}, even across an agent restart. Returns
     * false if that is not certain.
     */
    boolean holdForMigration() {
        return askUninterruptibly(InstanceMessage.HoldForMigration::new, false);
    }

    void stay() throws InterruptedException {
        mailbox.put(new InstanceMessage.Stay());
    }

    /** Removes the VM after it has moved to another node. Returns false if its removal could not be confirmed. */
    boolean leave() throws InterruptedException {
        return ask(InstanceMessage.Leave::new, false);
    }

    /** Ignores interrupts, so that a cancelled job still gets its reply and the paused VM is resumed. */
    private <T> T askUninterruptibly(Function<CompletableFuture<T>, InstanceMessage> question, T otherwise) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        if (!mailbox.putUninterruptibly(question.apply(answer))) {
            return otherwise;
        }
        try {
            return answer.orTimeout(REPLY_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            log.warn("instance actor did not respond", e);
            return otherwise;
        }
    }

    private <T> T ask(Function<CompletableFuture<T>, InstanceMessage> question, T otherwise)
            throws InterruptedException {
        CompletableFuture<T> answer = new CompletableFuture<>();
        if (!mailbox.put(question.apply(answer))) {
            return otherwise;
        }
        try {
            return answer.get(REPLY_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            log.warn("instance actor did not respond", e);
            return otherwise;
        }
    }

    /**
     * Returns whether the instance has left the plan, its last status is acknowledged and its state file is deleted.
     */
    boolean isRemoved() {
        return finished;
    }

    /** Stops the actor and leaves the VM running. */
    void close() {
        mailbox.close();
    }

    /** Marks the instance as failed after the actor failed too often. The VM is left as it is. */
    void giveUp() {
        RestartHistory history = record().history().ended(new PlatformFailure("driver_start_failed", "agent_internal"));
        state.save(record().withHistory(history.withNoAttempt()).withPhase(Phase.FAILED));
    }

    void run() throws InterruptedException {
        if (mailbox.isClosed()) {
            return; // closed before the supervisor could restart it
        }
        try {
            new InstanceRecovery(node, state, boots).run();
            sleep.recover();
            while (!finished) {
                while (advance()) {
                    // Each step may make another one possible.
                }
                if (finished) {
                    return;
                }
                Optional<InstanceMessage> message = mailbox.take(min(deadline(), sleep.deadline()));
                if (message.isPresent()) {
                    try {
                        handle(message.get());
                    } catch (StateFiles.StateException e) {
                        // The message is not sent again, so retry it once the disk recovers.
                        mailbox.putBack(message.get());
                        throw e;
                    }
                } else if (mailbox.isFinished()) {
                    return;
                }
            }
        } finally {
            shutDown();
        }
    }

    private void shutDown() {
        boots.job().ifPresent(BootJob::cancel);
        link.end();
        if (temporaryPause.isActive()) {
            endTemporaryPause();
        }
        boots.job().ifPresent(BootJob::awaitEnd);
        if (mailbox.isClosed()) {
            boots.close();
        }
    }

    private VmDriver driver() {
        return node.host().driver(id, record().desired().workload());
    }

    private Instant now() {
        return node.timeline().instant();
    }

    /** Takes the next step. Returns false if none is possible now. */
    private boolean advance() throws InterruptedException {
        if (sleep.advance()) {
            return true;
        }
        InstanceRecord known = record();
        if (boots.job().isPresent()) {
            boots.job().filter(job -> !known.wantsToRun() && !job.isCancelled()).ifPresent(BootJob::cancel);
            return false;
        }
        if (known.phase() == Phase.MOVING) {
            return false;
        }
        Instant now = now();
        if (temporaryPause.isActive() && (!known.wantsToRun() || !now.isBefore(temporaryPause.until()))) {
            endTemporaryPause();
            return true;
        }
        if (boots.vmExitedAt().isPresent()
                && known.phase().hasVm()
                && (!link.isUp() || !now.isBefore(lastStatusBy()))) {
            boots.end();
            return true;
        }
        return switch (known.phase()) {
            case ALLOCATED, PREPARING -> advanceUnbooted(known);
            case BACKOFF, FAILED -> advanceWaiting(known, now);
            case BOOTING -> advanceBooting(known, now);
            case STARTING, READY, UNREADY -> advanceRunning(known, now);
            case PAUSED -> advancePaused(known, now);
            case SLEEPING, MOVING -> false;
            case DRAINING -> advanceDraining(known, now);
            case STOPPING -> advanceStopping(known, now);
            case STOPPED -> advanceStopped(known);
        };
    }

    private boolean advanceUnbooted(InstanceRecord known) {
        if (known.wantsToRun()) {
            if (!sleep.admitBoot()) {
                return false;
            }
            boots.begin();
        } else {
            boots.endUnbooted();
        }
        return true;
    }

    private boolean advanceWaiting(InstanceRecord known, Instant now) {
        // A time that is further ahead than any backoff was saved while the system clock was wrong.
        boolean due = known.history()
                .nextAttempt()
                .map(at -> !now.isBefore(at) || at.isAfter(now.plus(RestartPolicy.MAX_DELAY.multipliedBy(2))))
                .orElse(false);
        return (due || !known.wantsToRun()) && advanceUnbooted(known);
    }

    private boolean advanceBooting(InstanceRecord known, Instant now) {
        if (known.wantsToRun() && now.isBefore(boots.startedBy())) {
            link.reopenIfDue(now);
            return false;
        }
        if (known.wantsToRun()) {
            BootRecord boot = known.requireBoot();
            log.warn("guest did not start in time instance={} boot={}", id, boot.bootId());
            state.save(known.withBoot(boot.withOutcome(new PlatformFailure("driver_start_failed", "boot_timeout"))));
        }
        driver().kill(id);
        boots.end();
        return true;
    }

    private boolean advanceRunning(InstanceRecord known, Instant now) {
        BootRecord boot = known.requireBoot();
        if (!known.wantsToRun()) {
            boolean immediately = known.named() && known.desired().desiredState() == DesiredState.STOPPED;
            Long delayMs = known.desired().drainDelayMs();
            Instant stopAt = immediately ? now : now.plus(delayMs == null ? EDGES_NOTICE : Duration.ofMillis(delayMs));
            state.save(
                    known.withBoot(boot.stopping(stopAt.toEpochMilli(), false)).withPhase(Phase.DRAINING));
            node.host().volumes().stopping(id);
            return true;
        }
        if (known.wantsToPause() && known.phase() == Phase.READY && !temporaryPause.isActive()) {
            driver().pause(id);
            state.save(known.withPhase(Phase.PAUSED));
            return true;
        }
        link.reopenIfDue(now);
        if (!now.isBefore(HealthChecks.readyUnchecked(known))) {
            becomeReady(known.ready(now.toEpochMilli()));
            return true;
        }
        if (health.needsRestart(known, now)) {
            log.warn("instance stays unhealthy, restarting it instance={} boot={}", id, boot.bootId());
            PlatformFailure failure = new PlatformFailure(
                    health.failure().reason(), health.failure().detail());
            state.save(known.withBoot(boot.withOutcome(failure).stopping(now.toEpochMilli(), true))
                    .withHistory(known.history().withReason(failure.reason(), failure.detail()))
                    .withPhase(Phase.STOPPING));
            return true;
        }
        if (!temporaryPause.isActive()) {
            health.probeIfDue(known, channel(), now);
        }
        return false;
    }

    /**
     * Resumes the VM when it should run, and also when it should stop, because a paused guest cannot shut down cleanly.
     */
    private boolean advancePaused(InstanceRecord known, Instant now) {
        if (known.wantsToPause()) {
            return false;
        }
        driver().resume(id);
        link.syncClock();
        BootRecord boot = known.requireBoot();
        if (boot.marks().containsKey(ARRIVED) && !boot.marks().containsKey(RESUMED)) {
            boot = boot.marked(RESUMED, now().toEpochMilli());
            log.info("moved vm resumed vm={} pause_ms={}", id, boot.marks().get(RESUMED));
        }
        state.save(known.withBoot(boot).withPhase(Phase.READY));
        link.reopenNow(now);
        return true;
    }

    private boolean advanceDraining(InstanceRecord known, Instant now) {
        BootRecord boot = known.requireBoot();
        if (!now.isBefore(boot.stopAt(now))) {
            state.save(known.withBoot(boot.stopping(now.toEpochMilli(), boot.restart()))
                    .withPhase(Phase.STOPPING));
            return true;
        }
        link.reopenIfDue(now);
        return false;
    }

    private boolean advanceStopping(InstanceRecord known, Instant now) {
        if (!now.isBefore(stopDeadline(known, now))) {
            log.warn("guest did not stop in time, killing it instance={}", id);
            driver().kill(id);
            boots.end();
            return true;
        }
        link.stop(known.stopGrace());
        link.reopenIfDue(now);
        return false;
    }

    /** {@code STOPPED} is final regardless of the plan. Only the state file remains to be deleted. */
    private boolean advanceStopped(InstanceRecord known) {
        if (!known.named() && known.acknowledged()) {
            log.info("instance forgotten instance={}", id);
            node.store().delete(id);
            finished = true;
        }
        return false;
    }

    private void handle(InstanceMessage message) {
        switch (message) {
            case InstanceMessage.Desire(Assignment wanted) -> onDesire(wanted, true);
            case InstanceMessage.Absent() -> onAbsent();
            case InstanceMessage.Marked marked -> boots.onMarked(marked);
            case InstanceMessage.Booted(BootJob by, GuestChannel channel) -> boots.onBooted(by, channel);
            case InstanceMessage.JobFailed(BootJob failed, BootOutcome outcome) -> boots.onJobFailed(failed, outcome);
            case InstanceMessage.Guest(String bootId, GuestStatus status) -> boots.onGuest(bootId, status);
            case InstanceMessage.ChannelLost(BootJob opener) -> boots.onChannelLost(opener);
            case InstanceMessage.VmExited(int watch) -> boots.onVmExited(watch);
            case InstanceMessage.SleepSignal() -> {}
            case InstanceMessage.Probed probed -> onProbed(probed);
            case InstanceMessage.Pause(Instant until, var answer) -> answer.complete(beginTemporaryPause(until));
            case InstanceMessage.Resume(TemporaryPause.Handle hold, var answer) ->
                answer.complete(temporaryPause.isHeldBy(hold) && endTemporaryPause());
            case InstanceMessage.HoldForMigration(var answer) -> answer.complete(onHoldForMigration());
            case InstanceMessage.Stay() -> onStay();
            case InstanceMessage.Leave(var answer) -> answer.complete(onLeave());
            case InstanceMessage.Acknowledged(ReportedStatus status) -> state.acknowledged(status);
        }
    }

    private void onDesire(Assignment wanted, boolean named) {
        InstanceRecord known = record();
        if (wanted.generation() < known.desired().generation()) {
            return;
        }
        boolean newer = wanted.generation() > known.desired().generation();
        if (known.phase() == Phase.BACKOFF && known.history().detail().equals("servers_unreachable")) {
            // A new plan means that a server is reachable, so retry immediately.
            known = known.withHistory(known.history().withNextAttempt(now()));
            state.save(known);
        }
        if (!newer && named == known.named() && wanted.equals(known.desired())) {
            return;
        }
        InstanceRecord next = known.withDesired(wanted, named);
        if (newer && (known.phase() == Phase.FAILED || known.phase() == Phase.BACKOFF)) {
            next = next.withHistory(next.history().withBackoffReset()).withPhase(Phase.ALLOCATED);
        }
        state.save(next);
    }

    private void onAbsent() {
        Assignment last = record().desired();
        DesiredState end = last.desiredState() == DesiredState.STOPPED ? DesiredState.STOPPED : DesiredState.DRAINING;
        onDesire(new Assignment(id, last.generation(), end, last.drainGraceS(), last.workload()), false);
    }

    private void onProbed(InstanceMessage.Probed probed) {
        InstanceRecord known = record();
        InstanceRecord judged = health.applyResult(probed, known, now());
        if (judged.equals(known)) {
            return;
        }
        if (judged.phase() == Phase.READY) {
            becomeReady(judged);
            return;
        }
        RestartHistory why = judged.history();
        log.warn("instance is not ready instance={} reason={} detail={}", id, why.reason(), why.detail());
        state.save(judged);
    }

    private void becomeReady(InstanceRecord ready) {
        state.save(ready);
        log.info("instance ready instance={} boot={}", id, ready.requireBoot().bootId());
    }

    private Optional<TemporaryPause.Handle> beginTemporaryPause(Instant until) {
        InstanceRecord known = record();
        boolean possible = boots.job().isEmpty()
                && boots.vmExitedAt().isEmpty()
                && !temporaryPause.isActive()
                && known.phase().isRunning()
                && known.wantsToRun();
        return possible ? temporaryPause.begin(until) : Optional.empty();
    }

    private boolean endTemporaryPause() {
        health.probeNow(now());
        boolean resumed = temporaryPause.end();
        link.syncClock();
        return resumed;
    }

    private boolean onHoldForMigration() {
        if (!record().phase().isRunning() || driver().state(id).phase() != VmState.Phase.PAUSED) {
            return false;
        }
        link.close();
        temporaryPause.forget();
        health.end();
        state.save(record().withPhase(Phase.MOVING));
        return true;
    }

    private void onStay() {
        if (record().phase() != Phase.MOVING) {
            return;
        }
        if (driver().state(id).phase() == VmState.Phase.PAUSED) {
            state.save(record().withPhase(Phase.PAUSED));
            return;
        }
        log.warn("vm was lost during migration, booting it again vm={}", id);
        boots.cleanUp();
        state.save(record().withPhase(Phase.ALLOCATED));
    }

    private boolean onLeave() {
        InstanceRecord known = record();
        if (!known.phase().hasVm()) {
            return false;
        }
        boots.cleanUp();
        boots.resources().releaseAll();
        boolean gone = driver().state(id).phase() == VmState.Phase.ABSENT;
        state.save(known.withHistory(known.history().withNoAttempt()).withPhase(Phase.STOPPED));
        return gone;
    }

    /** Returns when to wake up if no message arrives. */
    private Instant deadline() {
        InstanceRecord known = record();
        if (boots.job().isPresent() || known.phase() == Phase.MOVING) {
            return Instant.MAX;
        }
        // A paused guest cannot respond, so its channel is reopened only after it resumes.
        Instant reopen = known.phase().isPaused() ? Instant.MAX : link.nextReopen();
        Instant next = min(min(reopen, temporaryPause.until()), lastStatusBy());
        return switch (known.phase()) {
            case ALLOCATED, PREPARING, SLEEPING, MOVING, STOPPED -> Instant.MAX;
            case BACKOFF, FAILED -> known.history().nextAttempt().orElse(Instant.MAX);
            case BOOTING -> min(next, boots.startedBy());
            case STARTING, READY, UNREADY -> {
                Instant probe = temporaryPause.isActive() ? Instant.MAX : health.nextProbe(known);
                yield min(next, min(probe, HealthChecks.readyUnchecked(known)));
            }
            case PAUSED -> next;
            case DRAINING -> min(next, known.requireBoot().stopAt(now()));
            case STOPPING -> min(next, stopDeadline(known, now()));
        };
    }

    /** Returns how long to wait for the final status on the channel of a VM that has exited. */
    private Instant lastStatusBy() {
        return boots.vmExitedAt().map(at -> at.plus(LAST_STATUS)).orElse(Instant.MAX);
    }

    private static Instant stopDeadline(InstanceRecord known, Instant now) {
        return known.requireBoot().stopAt(now).plus(known.stopGrace()).plus(STOP_MARGIN);
    }

    private static Instant min(Instant a, Instant b) {
        return a.isBefore(b) ? a : b;
    }
}
