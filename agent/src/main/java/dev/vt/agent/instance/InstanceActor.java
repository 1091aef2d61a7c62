package dev.vt.agent.instance;

import dev.vt.agent.actor.Mailbox;
import dev.vt.agent.instance.Outcome.PlatformFailure;
import dev.vt.agent.log.LogOrigin;
import dev.vt.agent.state.StateFiles;
import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.api.node.NodePlan.DesiredState;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmState;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.GuestMetrics;
import dev.vt.runtime.channel.GuestStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives one instance, on its own virtual thread: {@link #advance} looks at what is wanted and what is, and does the next
 * thing, until nothing is left to do before a message or a deadline.
 */
final class InstanceActor {
    private static final Logger log = LoggerFactory.getLogger(InstanceActor.class);
    /** Edges learn within this time that an instance drains (scheduler.md §4). */
    private static final Duration EDGES_NOTICE = Duration.ofSeconds(2);

    private static final Duration STOP_MARGIN = Duration.ofSeconds(2);
    private static final Duration LAST_STATUS = Duration.ofSeconds(1);
    private static final Duration ANSWER = Duration.ofSeconds(5);
    /** Marks of a VM that came running from another node; its boot here begins when it began to stand still. */
    static final String ARRIVED = "arrived";

    private static final String WENT_ON = "went_on";

    private final String id;
    private final NodeServices node;
    private final Mailbox<Message> mailbox;
    private final InstanceState state;
    private final BootListener listener;
    private final Holdings holdings;
    private final GuestLink link;
    private final HealthChecks health;
    private final Standstill standstill;

    /** The full boot under way; while there is one, nobody else touches the VM. */
    private @Nullable BootJob job;

    private Instant startedBy = Instant.MAX;
    private @Nullable Instant vmExitedAt;
    private volatile boolean finished;

    InstanceActor(NodeServices node, InstanceRecord initial) {
        this.id = initial.id();
        this.node = node;
        this.mailbox = new Mailbox<>(16, node.timeline());
        this.state = new InstanceState(node, mailbox, initial);
        this.listener = new BootListener(node, mailbox, state);
        this.holdings = new Holdings(id, node);
        this.link = new GuestLink(id, () -> newJob(record().requireBoot().bootId(), true));
        this.health = new HealthChecks(node.probe(), mailbox);
        this.standstill = new Standstill(id, this::driver);
    }

    /** The newest desire replaces older ones, never waits (runtime.md §1). */
    void desire(Assignment assignment) {
        mailbox.replace(
                m -> m instanceof Message.Desire old && old.assignment().generation() <= assignment.generation(),
                new Message.Desire(assignment));
    }

    /** Takes effect after all that it was told so far, which {@link #record} may not show yet. Never waits. */
    void absent() {
        mailbox.replace(Message.Absent.class::isInstance, new Message.Absent());
    }

    /** A snapshot for others to look at. */
    InstanceRecord record() {
        return state.record();
    }

    /** The guest's channel, if it is open; exec sessions are its owner's guests. */
    Optional<GuestChannel> channel() {
        return link.channel();
    }

    Optional<GuestMetrics> metrics() {
        return listener.metrics();
    }

    /** Holds the VM still; it goes on at the time given, or when the instance shall stop, at the latest. */
    Optional<Standstill.Hold> pause(Instant until) throws InterruptedException {
        return ask(answer -> new Message.Pause(until, answer), Optional.empty());
    }

    /** @return whether it stood still until now */
    boolean resume(Standstill.Hold hold) throws InterruptedException {
        return ask(answer -> new Message.Resume(hold, answer), false);
    }

    /** What stands still here does so until {@link #stay} or {@link #leave}, whatever becomes of this agent. False if that is not certain. */
    boolean part() throws InterruptedException {
        return ask(Message.Part::new, false);
    }

    void stay() throws InterruptedException {
        mailbox.put(new Message.Stay());
    }

    /** Another node has its VM: nothing of it stays here. False if it could not be proven gone. */
    boolean leave() throws InterruptedException {
        return ask(Message.Leave::new, false);
    }

    private <T> T ask(Function<CompletableFuture<T>, Message> question, T otherwise) throws InterruptedException {
        CompletableFuture<T> answer = new CompletableFuture<>();
        if (!mailbox.put(question.apply(answer))) {
            return otherwise;
        }
        try {
            return answer.get(ANSWER.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            log.warn("instance did not answer", e);
            return otherwise;
        }
    }

    /** Whether the plan and the servers are done with it, and its file is gone. */
    boolean isForgotten() {
        return finished;
    }

    /** Lets go: the VM stays as it is (RT2). */
    void close() {
        mailbox.close();
    }

    /** The actor failed too often (RT1): the instance fails; its VM is left as it is. */
    void giveUp() {
        History history = record().history().ended(new PlatformFailure("driver_start_failed", "agent_internal"));
        state.save(record().withHistory(history.withNoAttempt()).withPhase(Phase.FAILED));
    }

    void run() throws InterruptedException {
        if (mailbox.isClosed()) {
            return; // it failed, and was closed before it could start anew
        }
        try {
            resume();
            while (!finished) {
                while (advance()) {
                    // Each step may make another one possible.
                }
                if (finished) {
                    return;
                }
                Optional<Message> message = mailbox.take(deadline());
                if (message.isPresent()) {
                    try {
                        handle(message.get());
                    } catch (StateFiles.StateException e) {
                        // It is said once, and the disk's trouble passes.
                        mailbox.putBack(message.get());
                        throw e;
                    }
                } else if (mailbox.isFinished()) {
                    return;
                }
            }
        } finally {
            letGo();
        }
    }

    private void letGo() {
        BootJob booting = job;
        if (booting != null) {
            booting.cancel();
        }
        link.end();
        if (standstill.isOn()) {
            goOn();
        }
        if (booting != null) {
            booting.awaitEnd();
        }
    }

    private VmDriver driver() {
        return node.driver(id, record().desired().workload());
    }

    private Instant now() {
        return node.timeline().instant();
    }

    /** The table of RT10. */
    private void resume() {
        vmExitedAt = null;
        job = null;
        state.reportAgain();
        InstanceRecord known = record();
        if (known.phase() != Phase.STOPPED) {
            holdings.take(known.workload());
        }
        VmState vm = driver().state(id);
        if (known.phase().hasVm()) {
            resumeBoot(known, vm);
        } else if (vm.phase() == VmState.Phase.RUNNING && known.boot() == null && known.wantsToRun()) {
            // The plan names it and its file is lost: what runs is what is wanted, for workloads never change (K2).
            Boot running = Boot.begun(vm.bootId(), 1, node.hostBootId(), now().toEpochMilli());
            state.save(known.withBoot(running).withPhase(Phase.BOOTING));
            adopt(running);
        } else if (vm.phase() != VmState.Phase.ABSENT) {
            log.warn("vm without a boot is removed instance={} phase={}", id, known.phase());
            cleanUp();
        } else {
            // Volumes are told, and an agent that was killed then may not have let them hear it.
            node.volumes().release(id);
        }
    }

    private void resumeBoot(InstanceRecord known, VmState vm) {
        Boot boot = known.requireBoot();
        boolean same = vm.phase() != VmState.Phase.ABSENT && vm.bootId().equals(boot.bootId());
        if (known.phase() == Phase.MOVING) {
            if (same) {
                adopt(boot);
            }
        } else if (same && vm.phase() == VmState.Phase.PAUSED && known.phase() != Phase.BOOTING) {
            if (known.phase() != Phase.PAUSED) {
                // An agent that died while it copied a volume left it so.
                driver().resume(id);
            }
            adopt(boot);
        } else if (same && vm.phase() == VmState.Phase.RUNNING) {
            if (known.phase() == Phase.PAUSED) {
                state.save(known.withPhase(Phase.READY));
            }
            adopt(boot);
        } else {
            log.info("vm of instance is gone instance={} boot={} phase={}", id, boot.bootId(), known.phase());
            boolean rebooted = !boot.hostBootId().equals(node.hostBootId());
            if (rebooted && !known.phase().isEnding()) {
                cleanUp();
                state.save(known.withPhase(Phase.ALLOCATED));
            } else {
                endBoot();
            }
        }
    }

    /** Takes over a VM that is there; its channel is reopened first of all. */
    private void adopt(Boot boot) {
        InstanceRecord known = record();
        log.info("instance adopted instance={} boot={} phase={}", id, boot.bootId(), known.phase());
        long overhead = driver().selfTest().overheadBytes();
        node.memory().takeAnyway(id, known.workload().resources().memoryBytes() + overhead);
        watch(boot.bootId());
        if (!known.phase().standsStill()) {
            link.reopenNow(now());
        }
        startedBy = now().plus(BootDeadlines.started(driver().selfTest(), known.workload()));
        if (known.phase().isRunning()) {
            // The last agent may not have come to say it.
            node.volumes().started(id);
            health.begin(now());
        }
    }

    /** Does the next thing; false if there is none now. */
    private boolean advance() {
        InstanceRecord known = record();
        BootJob running = job;
        if (running != null) {
            if (!known.wantsToRun() && !running.isCancelled()) {
                running.cancel();
            }
            return false;
        }
        if (known.phase() == Phase.MOVING) {
            return false;
        }
        Instant now = now();
        if (standstill.isOn() && (!known.wantsToRun() || !now.isBefore(standstill.until()))) {
            goOn();
            return true;
        }
        Instant exitedAt = vmExitedAt;
        if (exitedAt != null && known.phase().hasVm() && (!link.isUp() || !now.isBefore(exitedAt.plus(LAST_STATUS)))) {
            endBoot();
            return true;
        }
        return switch (known.phase()) {
            case ALLOCATED, PREPARING -> known.wantsToRun() ? beginBoot() : endUnbooted();
            case BACKOFF, FAILED -> advanceWaiting(known, now);
            case BOOTING -> advanceBooting(known, now);
            case STARTING, READY, UNREADY -> advanceRunning(known, now);
            case PAUSED -> advancePaused(known, now);
            case MOVING -> false;
            case DRAINING -> advanceDraining(known, now);
            case STOPPING -> advanceStopping(known, now);
            case STOPPED -> advanceStopped(known);
        };
    }

    private boolean advanceWaiting(InstanceRecord known, Instant now) {
        if (!known.wantsToRun()) {
            return endUnbooted();
        }
        boolean due = known.history().nextAttempt().map(at -> !now.isBefore(at)).orElse(false);
        return due && beginBoot();
    }

    private boolean advanceBooting(InstanceRecord known, Instant now) {
        if (known.wantsToRun() && now.isBefore(startedBy)) {
            link.reopenIfDue(now);
            return false;
        }
        if (known.wantsToRun()) {
            Boot boot = known.requireBoot();
            log.warn("guest did not start in time instance={} boot={}", id, boot.bootId());
            state.save(known.withBoot(boot.withOutcome(new PlatformFailure("driver_start_failed", "boot_timeout"))));
        }
        driver().kill(id);
        endBoot();
        return true;
    }

    private boolean advanceRunning(InstanceRecord known, Instant now) {
        Boot boot = known.requireBoot();
        if (!known.wantsToRun()) {
            boolean atOnce = known.named() && known.desired().desiredState() == DesiredState.STOPPED;
            Instant stopAt = atOnce ? now : now.plus(EDGES_NOTICE);
            state.save(
                    known.withBoot(boot.stopping(stopAt.toEpochMilli(), false)).withPhase(Phase.DRAINING));
            node.volumes().stopping(id);
            return true;
        }
        if (known.wantsToPause() && known.phase() == Phase.READY && !standstill.isOn()) {
            driver().pause(id);
            state.save(known.withPhase(Phase.PAUSED));
            return true;
        }
        link.reopenIfDue(now);
        if (!now.isBefore(HealthChecks.readyUnchecked(known))) {
            becomeReady(known, now);
            return true;
        }
        if (health.isHopeless(known, now)) {
            log.warn("instance stays unhealthy, restarting it instance={} boot={}", id, boot.bootId());
            PlatformFailure failure = new PlatformFailure("healthcheck_failed", health.detail());
            state.save(known.withBoot(boot.withOutcome(failure).stopping(now.toEpochMilli(), true))
                    .withHistory(known.history().withReason(failure.reason(), failure.detail()))
                    .withPhase(Phase.STOPPING));
            return true;
        }
        if (!standstill.isOn()) {
            health.probeIfDue(known, channel(), now);
        }
        return false;
    }

    /** It goes on when it is wanted to, and also to be stopped: a guest that is held still cannot end in order. */
    private boolean advancePaused(InstanceRecord known, Instant now) {
        if (known.wantsToPause()) {
            return false;
        }
        driver().resume(id);
        Boot boot = known.requireBoot();
        if (boot.marks().containsKey(ARRIVED) && !boot.marks().containsKey(WENT_ON)) {
            boot = boot.marked(WENT_ON, now().toEpochMilli());
            log.info("moved vm goes on vm={} pause_ms={}", id, boot.marks().get(WENT_ON));
        }
        state.save(known.withBoot(boot).withPhase(Phase.READY));
        link.reopenNow(now);
        return true;
    }

    private boolean advanceDraining(InstanceRecord known, Instant now) {
        Boot boot = known.requireBoot();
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
            endBoot();
            return true;
        }
        link.stop(known.stopGrace());
        link.reopenIfDue(now);
        return false;
    }

    /** It is final, whatever the plan says (scheduler K2); only its file is left to go. */
    private boolean advanceStopped(InstanceRecord known) {
        if (!known.named() && known.acknowledged()) {
            log.info("instance forgotten instance={}", id);
            node.store().delete(id);
            finished = true;
        }
        return false;
    }

    private boolean beginBoot() {
        if (driver().state(id).phase() != VmState.Phase.ABSENT) {
            cleanUp();
        }
        InstanceRecord known = record();
        Boot last = known.boot();
        int number = last == null ? 1 : last.number() + 1;
        Boot boot = Boot.begun(node.ids().next("boot"), number, node.hostBootId(), now().toEpochMilli());
        History history = last == null ? known.history() : known.history().restarted();
        vmExitedAt = null;
        health.end();
        state.save(known.withBoot(boot).withHistory(history).withPhase(Phase.PREPARING));
        BootJob next = newJob(boot.bootId(), false);
        job = next;
        next.start();
        return true;
    }

    private BootJob newJob(String bootId, boolean reopen) {
        return new BootJob(node, record().workload(), bootId, reopen, listener);
    }

    private boolean endUnbooted() {
        cleanUp();
        InstanceRecord known = record();
        state.save(known.withHistory(known.history().withNoAttempt()).withPhase(Phase.STOPPED));
        return true;
    }

    private void handle(Message message) {
        switch (message) {
            case Message.Desire(Assignment wanted) -> onDesire(wanted, true);
            case Message.Absent() -> onAbsent();
            case Message.Marked marked -> onMarked(marked);
            case Message.Booted(BootJob by, GuestChannel channel) -> onBooted(by, channel);
            case Message.JobFailed(BootJob failed, Outcome outcome) -> onJobFailed(failed, outcome);
            case Message.Guest(String bootId, GuestStatus status) -> onGuest(bootId, status);
            case Message.ChannelLost(BootJob opener) -> onChannelLost(opener);
            case Message.VmExited(String bootId) -> onVmExited(bootId);
            case Message.Probed probed -> onProbed(probed);
            case Message.Pause(Instant until, var answer) -> answer.complete(holdStill(until));
            case Message.Resume(Standstill.Hold hold, var answer) ->
                answer.complete(standstill.isHeldBy(hold) && goOn());
            case Message.Part(var answer) -> answer.complete(parted());
            case Message.Stay() -> stays();
            case Message.Leave(var answer) -> answer.complete(left());
            case Message.Acknowledged(ReportedStatus status) -> state.acknowledged(status);
        }
    }

    private void onDesire(Assignment wanted, boolean named) {
        InstanceRecord known = record();
        if (wanted.generation() < known.desired().generation()) {
            return;
        }
        boolean newer = wanted.generation() > known.desired().generation();
        if (known.phase() == Phase.BACKOFF && known.history().detail().equals("servers_unreachable")) {
            // A plan came, so a server is there: what waited for one goes on now.
            known = known.withHistory(known.history().withNextAttempt(now()));
            state.save(known);
        }
        if (!newer && named == known.named() && wanted.equals(known.desired())) {
            return;
        }
        InstanceRecord next = known.withDesired(wanted, named);
        if (newer && (known.phase() == Phase.FAILED || known.phase() == Phase.BACKOFF)) {
            next = next.withHistory(next.history().rearmed()).withPhase(Phase.ALLOCATED);
        }
        state.save(next);
    }

    private void onAbsent() {
        Assignment last = record().desired();
        DesiredState end = last.desiredState() == DesiredState.STOPPED ? DesiredState.STOPPED : DesiredState.DRAINING;
        onDesire(new Assignment(id, last.generation(), end, last.drainGraceS(), last.workload()), false);
    }

    private void onMarked(Message.Marked marked) {
        if (marked.job() != job) {
            return;
        }
        InstanceRecord known = record();
        InstanceRecord next = known.withBoot(known.requireBoot().marked(marked.mark(), marked.atMs()));
        if (marked.mark().equals("devices")) {
            state.save(next.withPhase(Phase.BOOTING));
        } else {
            state.note(next);
        }
    }

    private void onBooted(BootJob by, GuestChannel channel) {
        if (by == job) {
            job = null;
            startedBy = now().plus(BootDeadlines.started(driver().selfTest(), record().workload()));
            watch(by.bootId());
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

    private void onJobFailed(BootJob failed, Outcome outcome) {
        if (link.isReopenedBy(failed)) {
            link.reopenFailed(now());
            return;
        }
        if (failed != job) {
            return;
        }
        job = null;
        InstanceRecord known = record();
        if (known.phase() == Phase.PREPARING || known.phase() == Phase.BOOTING) {
            Boot boot = known.requireBoot();
            if (boot.outcome() == null && !failed.isCancelled()) {
                state.note(known.withBoot(boot.withOutcome(outcome)));
            }
            endBoot();
        }
    }

    private void onChannelLost(BootJob opener) {
        Phase phase = record().phase();
        if (link.lost(opener) && phase.hasVm() && !phase.standsStill() && vmExitedAt == null) {
            link.reopenLater(now());
        }
    }

    private void onVmExited(String bootId) {
        Boot boot = record().boot();
        if (boot != null && boot.bootId().equals(bootId) && vmExitedAt == null) {
            vmExitedAt = now();
        }
    }

    private void onGuest(String bootId, GuestStatus status) {
        InstanceRecord known = record();
        Boot boot = known.boot();
        if (boot == null || !boot.bootId().equals(bootId) || !known.phase().hasVm()) {
            return;
        }
        switch (status) {
            case GuestStatus.ConfigApplied() -> {}
            case GuestStatus.Started(Map<String, Long> marks) -> onStarted(known, marks);
            case GuestStatus.Exited(int code, Optional<Integer> signal, boolean oom, String detail) ->
                remember(known, boot, new Outcome.Exited(code, signal.orElse(null), oom, detail));
            case GuestStatus.Failed(String reason, String detail, String message) -> {
                log.warn("guest failed instance={} reason={} detail={} message={}", id, reason, detail, message);
                remember(known, boot, new PlatformFailure(GuestReasons.reason(reason), GuestReasons.detail(detail)));
            }
        }
    }

    private void remember(InstanceRecord known, Boot boot, Outcome outcome) {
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
        node.volumes().started(id);
        Boot boot = started.requireBoot();
        log.info("instance started instance={} boot={} marks={}", id, boot.bootId(), boot.marks());
        health.begin(now());
    }

    private void onProbed(Message.Probed probed) {
        InstanceRecord known = record();
        Instant now = now();
        Phase judged = health.judge(probed, known, now);
        if (judged == known.phase()) {
            return;
        }
        if (judged == Phase.READY) {
            becomeReady(known, now);
            return;
        }
        log.warn("instance is unhealthy instance={} detail={}", id, health.detail());
        state.save(known.unready(health.detail()));
    }

    private void becomeReady(InstanceRecord known, Instant now) {
        state.save(known.ready(now.toEpochMilli()));
        log.info("instance ready instance={} boot={}", id, known.requireBoot().bootId());
    }

    private Optional<Standstill.Hold> holdStill(Instant until) {
        InstanceRecord known = record();
        boolean possible = job == null
                && vmExitedAt == null
                && !standstill.isOn()
                && known.phase().isRunning()
                && known.wantsToRun();
        return possible ? standstill.begin(until) : Optional.empty();
    }

    private boolean goOn() {
        health.probeNow(now());
        return standstill.end();
    }

    private boolean parted() {
        if (!record().phase().isRunning() || driver().state(id).phase() != VmState.Phase.PAUSED) {
            return false;
        }
        link.close();
        standstill.forget();
        health.end();
        state.save(record().withPhase(Phase.MOVING));
        return true;
    }

    private void stays() {
        if (record().phase() != Phase.MOVING) {
            return;
        }
        if (driver().state(id).phase() == VmState.Phase.PAUSED) {
            state.save(record().withPhase(Phase.PAUSED));
            return;
        }
        log.warn("vm went with its machine while it moved, it boots anew vm={}", id);
        cleanUp();
        state.save(record().withPhase(Phase.ALLOCATED));
    }

    private boolean left() {
        InstanceRecord known = record();
        if (!known.phase().hasVm()) {
            return false;
        }
        cleanUp();
        holdings.releaseForGood();
        boolean gone = driver().state(id).phase() == VmState.Phase.ABSENT;
        state.save(known.withHistory(known.history().withNoAttempt()).withPhase(Phase.STOPPED));
        return gone;
    }

    /** The VM has ended, or must: nothing of it stays, then the restart policy decides. */
    private void endBoot() {
        InstanceRecord known = record();
        Boot boot = known.requireBoot();
        Outcome outcome = boot.end(driver().outOfMemory(id));
        cleanUp();
        boolean asked = !known.wantsToRun() && boot.outcome() == null;
        LogOrigin origin = LogOrigin.of(known.workload(), node.nodeId());
        node.logs().system(origin, boot.bootId(), asked ? "stopped" : outcome.describe());
        if (known.wantsToRun()) {
            restart(known, boot, outcome);
            return;
        }
        History history = known.history().withNoAttempt();
        if (boot.outcome() != null) {
            history = history.ended(outcome);
        }
        state.save(known.withHistory(history.withReason("", "")).withPhase(Phase.STOPPED));
        log.info("instance stopped instance={} boot={}", id, boot.bootId());
    }

    private void restart(InstanceRecord known, Boot boot, Outcome outcome) {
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
            case RestartPolicy.Decision.Complete(History history) -> {
                holdings.releaseForGood();
                state.save(known.withHistory(history).withPhase(Phase.STOPPED));
            }
            case RestartPolicy.Decision.Retry(History history) ->
                state.save(known.withHistory(history).withPhase(Phase.BACKOFF));
            case RestartPolicy.Decision.Fail(History history, String reason, String detail) ->
                state.save(known.withHistory(history.withReason(reason, detail)).withPhase(Phase.FAILED));
        }
    }

    private void cleanUp() {
        link.end();
        health.end();
        standstill.forget();
        startedBy = Instant.MAX;
        vmExitedAt = null;
        holdings.releaseBoot(record().workload());
        if (!record().wantsToRun()) {
            holdings.releaseForGood();
        }
    }

    private void watch(String bootId) {
        Thread.ofVirtual().name("watch/" + id).start(() -> {
            try {
                while (!driver().awaitExit(id, Duration.ofMinutes(1))) {
                    if (mailbox.isClosed()) {
                        return;
                    }
                }
                mailbox.put(new Message.VmExited(bootId));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** When to look again if nothing happens. */
    private Instant deadline() {
        InstanceRecord known = record();
        if (job != null || known.phase() == Phase.MOVING) {
            return Instant.MAX;
        }
        // A guest that stands still answers nobody: its channel waits until it goes on.
        Instant reopen = known.phase().standsStill() ? Instant.MAX : link.nextReopen();
        Instant next = min(reopen, standstill.until());
        Instant exitedAt = vmExitedAt;
        if (exitedAt != null) {
            next = min(next, exitedAt.plus(LAST_STATUS));
        }
        return switch (known.phase()) {
            case ALLOCATED, PREPARING, MOVING, STOPPED -> Instant.MAX;
            case BACKOFF, FAILED -> known.history().nextAttempt().orElse(Instant.MAX);
            case BOOTING -> min(next, startedBy);
            case STARTING, READY, UNREADY -> {
                Instant probe = standstill.isOn() ? Instant.MAX : health.nextProbe(known);
                yield min(next, min(probe, HealthChecks.readyUnchecked(known)));
            }
            case PAUSED -> next;
            case DRAINING -> min(next, known.requireBoot().stopAt(now()));
            case STOPPING -> min(next, stopDeadline(known, now()));
        };
    }

    private static Instant stopDeadline(InstanceRecord known, Instant now) {
        return known.requireBoot().stopAt(now).plus(known.stopGrace()).plus(STOP_MARGIN);
    }

    private static Instant min(Instant a, Instant b) {
        return a.isBefore(b) ? a : b;
    }
}
