package dev.vt.agent.instance;

import dev.vt.agent.actor.Mailbox;
import dev.vt.agent.boot.BootException;
import dev.vt.agent.log.LogOrigin;
import dev.vt.agent.sleep.Idleness;
import dev.vt.agent.sleep.SavedStates;
import dev.vt.agent.sleep.SleepNetwork;
import dev.vt.agent.sleep.SleepPool;
import dev.vt.api.node.SleepStatus;
import dev.vt.api.node.SleepStatus.Cause;
import dev.vt.api.node.SleepStatus.Reason;
import dev.vt.api.node.SleepStatus.State;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.runtime.Capability;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.channel.ChannelException;
import dev.vt.runtime.channel.GuestActivity;
import dev.vt.runtime.channel.GuestChannel;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts an idle instance to sleep and wakes it. Used by the actor's thread; any thread may call {@link #status} and
 * {@link #wakeForSession}.
 *
 * <pre>
 * suspended:  READY ────────────► SLEEPING ───────────────────────────► READY
 * cold:       READY ► STOPPING ─► SLEEPING ► ALLOCATED ► … ► STARTING ► READY
 * </pre>
 *
 * <p>New connections are held before the last check for idleness and until the guest can serve them, so none is lost in between.
 */
final class SleepLifecycle {
    private static final Logger log = LoggerFactory.getLogger(SleepLifecycle.class);
    private static final String POOL_FULL = "sleep_pool_full";
    private static final Duration GUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POOL_POLL = Duration.ofMillis(50);
    /** A shorter wait for the pool is an ordinary eviction, and is not reported. */
    private static final Duration POOL_PATIENCE = Duration.ofSeconds(10);

    private static final Duration RETRY = Duration.ofSeconds(30);
    private static final Duration FAILED_WAKE_SHOWN = Duration.ofMinutes(10);

    private final String id;
    private final NodeServices node;
    private final SleepNetwork network;
    private final SavedStates states;
    private final SleepPool pool;
    private final Mailbox<InstanceMessage> mailbox;
    private final InstanceState state;
    private final BootLifecycle boots;
    private final HealthChecks health;

    /** The first client that is waiting for the instance. */
    private final AtomicReference<@Nullable Request> request = new AtomicReference<>();

    private final AtomicBoolean evicted = new AtomicBoolean();
    private volatile Idleness idleness;
    /** The guest reports a session only once it has been opened. */
    private volatile Instant sessionOpensBy = Instant.MIN;

    private Instant nextSample = Instant.MIN;
    private Instant deadline = Instant.MAX;
    private @Nullable Instant bootQueuedAt;

    /** {@code served} completes with false if the instance cannot wake. */
    private record Request(Cause cause, Instant at, CompletableFuture<Boolean> served) {}

    SleepLifecycle(
            NodeServices node,
            Mailbox<InstanceMessage> mailbox,
            InstanceState state,
            BootLifecycle boots,
            HealthChecks health) {
        this.id = state.record().id();
        this.node = node;
        this.network = node.sleep().network();
        this.states = node.sleep().states();
        this.pool = node.sleep().pool();
        this.mailbox = mailbox;
        this.state = state;
        this.boots = boots;
        this.health = health;
        this.idleness = Idleness.startingAt(node.timeline().instant());
    }

    /** Empty if the instance never sleeps. */
    Optional<SleepStatus> status() {
        InstanceRecord known = state.record();
        if (!known.maySleep()) {
            return Optional.empty();
        }
        SleepRecord sleep = sleep();
        return Optional.of(new SleepStatus(
                sleep.state(),
                known.sleep() == null
                        ? null
                        : Instant.ofEpochMilli(sleep.sinceMs()).toString(),
                known.workload().lifecycle().sleepAfterS(),
                idleness.reason(),
                sleep.wakes(),
                sleep.lastWake()));
    }

    /** Blocks until the instance is awake, and restarts its idle time. Returns false if it could not wake. */
    boolean wakeForSession() {
        if (!state.record().maySleep()) {
            return true;
        }
        CompletableFuture<Boolean> served = request(Cause.SESSION).served().copy();
        served.completeOnTimeout(false, SleepStatus.WAKE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        boolean awake = served.join();
        sessionOpensBy = now().plus(GUEST_TIMEOUT);
        return awake;
    }

    private Request request(Cause cause) {
        Request fresh = new Request(cause, now(), new CompletableFuture<>());
        Request earlier = request.compareAndExchange(null, fresh);
        if (earlier != null) {
            return earlier;
        }
        signal();
        return fresh;
    }

    private void evict() {
        evicted.set(true);
        signal();
    }

    private void signal() {
        mailbox.replace(InstanceMessage.SleepSignal.class::isInstance, new InstanceMessage.SleepSignal());
    }

    /** Called when the actor starts, after its VM has been adopted or removed. */
    void recover() {
        InstanceRecord known = state.record();
        if (!known.maySleep()) {
            return;
        }
        if (known.phase() != Phase.SLEEPING) {
            states.delete(id);
        }
        if (known.phase().hasVm()) {
            pool.adopt(id, hostBytes(), this::evict);
        }
        if (!known.isDormant()) {
            network.release(id);
        }
    }

    /** Returns when {@link #advance} or {@link #admitBoot} next has work. */
    Instant deadline() {
        return deadline;
    }

    /** Returns whether a boot may start. Otherwise the instance waits for the pool. */
    boolean admitBoot() {
        InstanceRecord known = state.record();
        if (!known.maySleep()) {
            return true;
        }
        if (admit()) {
            bootQueuedAt = null;
            if (known.history().reason().equals(POOL_FULL)) {
                state.note(known.withHistory(known.history().withReason("", "")));
            }
            return true;
        }
        if (bootQueuedAt == null) {
            bootQueuedAt = now();
            state.note(known.withPhase(Phase.ALLOCATED));
        } else if (hasPassed(bootQueuedAt, POOL_PATIENCE)
                && !known.history().reason().equals(POOL_FULL)) {
            state.save(
                    known.withHistory(
                            known.history()
                                    .withReason(
                                            POOL_FULL,
                                            "busy instances use all of the node's sleep pool; an operator can raise scheduler.sleep_pool_percent")));
        }
        return false;
    }

    private boolean admit() {
        deadline = now().plus(POOL_POLL);
        return pool.admit(id, hostBytes(), this::evict, now());
    }

    /** Takes the next step. Returns false if none is possible now. */
    boolean advance() throws InterruptedException {
        InstanceRecord known = state.record();
        deadline = Instant.MAX;
        if (!known.maySleep()) {
            return false;
        }
        if (known.phase() == Phase.SLEEPING && !known.wantsToRun()) {
            boots.endUnbooted();
            return true;
        }
        if (known.sleepState() == State.AWAKE) {
            return advanceAwake(known);
        }
        if (!known.isDormant()) {
            endSleep(sleep());
            return true;
        }
        deadline = now().plus(RETRY);
        try {
            network.hold(known.workload(), this::request);
        } catch (IOException e) {
            log.error("connections cannot wake the instance instance={}", id, e);
        }
        return known.sleepState() == State.WAKING
                ? advanceWaking(known)
                : known.phase() == Phase.SLEEPING && advanceSleeping(known);
    }

    private boolean advanceAwake(InstanceRecord known) throws InterruptedException {
        if (answer(true) || known.phase() != Phase.READY) {
            stayAwake(Idleness.startingAt(now()));
        }
        if (known.phase() == Phase.BACKOFF || known.phase() == Phase.FAILED || known.phase() == Phase.STOPPED) {
            pool.leave(id);
            network.forget(id);
        }
        Optional<GuestChannel> channel = boots.link().channel();
        if (known.phase() != Phase.READY || !known.wantsToRun() || channel.isEmpty()) {
            if (evicted.getAndSet(false)) {
                pool.idleSince(id, now());
            }
            return false;
        }
        if (health.isProbing()) {
            return false; // the probe would count as a session
        }
        boolean early = evicted.getAndSet(false);
        if (!early && now().isBefore(nextSample)) {
            deadline = nextSample;
            return false;
        }
        Duration after = Duration.ofSeconds(known.workload().lifecycle().sleepAfterS());
        try {
            sleepIfIdle(known, channel.get(), early ? SleepPool.MIN_IDLE : after);
            nextSample = now().plus(Idleness.interval(after));
        } catch (IOException | ChannelException | VmDriverException e) {
            log.warn("instance could not sleep instance={}", id, e);
            Reason reason = e instanceof ChannelException ? Reason.GUEST_UNRESPONSIVE : Reason.SUSPEND_FAILED;
            nextSample = now().plus(RETRY);
            stayAwake(new Idleness(nextSample, reason, null));
        } finally {
            if (!state.record().isDormant()) {
                network.release(id);
            }
        }
        return true;
    }

    private void sleepIfIdle(InstanceRecord known, GuestChannel channel, Duration after)
            throws IOException, InterruptedException {
        if (isIdle(channel, after)) {
            network.hold(known.workload(), this::request);
            if (isIdle(channel, after) && request.get() == null) {
                fallAsleep(known, channel);
                return;
            }
        }
        stayAwake(idleness);
    }

    private boolean isIdle(GuestChannel channel, Duration after) throws IOException, InterruptedException {
        GuestActivity guest = now().isBefore(sessionOpensBy) ? GuestActivity.SESSION : channel.activity(GUEST_TIMEOUT);
        idleness = idleness.with(new Idleness.Sample(
                now(), guest, network.traffic(id), driver().stats(id).cpuMicros()));
        return idleness.hasLasted(after, now());
    }

    private void stayAwake(Idleness next) {
        idleness = next;
        pool.idleSince(id, next.since());
    }

    /** An instance with volumes is stopped, so that they can be copied, resized and moved while it sleeps. */
    private void fallAsleep(InstanceRecord known, GuestChannel channel) throws IOException, InterruptedException {
        WorkloadSpec spec = known.workload();
        if (spec.mounts().isEmpty()
                && !spec.process().sharesVolumes()
                && driver().selfTest().can(Capability.SUSPEND)
                && states.hasSpaceFor(spec.resources().memoryBytes())) {
            suspend(channel);
        } else {
            state.save(in(State.SLEEPING)
                    .withBoot(known.requireBoot().stopping(now().toEpochMilli(), true))
                    .withPhase(Phase.STOPPING));
            node.host().volumes().stopping(id);
            record("idle, stopping until the next connection");
        }
    }

    private void suspend(GuestChannel channel) throws IOException, InterruptedException {
        // The workload stays frozen after the wake until its clock is right.
        channel.hold(GUEST_TIMEOUT, GUEST_TIMEOUT);
        boots.link().close();
        try {
            states.save(driver(), id, () -> request.get() != null);
        } catch (IOException | VmDriverException e) {
            states.delete(id);
            state.save(in(State.WAKING));
            driver().resume(id);
            boots.link().reopenNow(now());
            if (request.get() == null) {
                throw e;
            }
            log.info("suspend cancelled instance={}", id);
            return;
        }
        state.save(in(State.SLEEPING).withPhase(Phase.SLEEPING));
        boots.removeSuspended();
        record("idle, suspended until the next connection");
    }

    private boolean advanceSleeping(InstanceRecord known) throws InterruptedException {
        Request waiting = request.get();
        if (waiting == null) {
            pool.leave(id);
            if (hasPassed(idleness.since(), FAILED_WAKE_SHOWN)) {
                idleness = Idleness.startingAt(now());
            }
            return false;
        }
        if (!admit()) {
            if (hasPassed(waiting.at(), POOL_PATIENCE)) {
                idleness = new Idleness(now(), Reason.SLEEP_POOL_FULL, null);
            }
            return hasPassed(waiting.at(), SleepStatus.WAKE_TIMEOUT) && answer(false);
        }
        idleness = Idleness.startingAt(now());
        if (restore()) {
            state.save(in(State.WAKING).withPhase(Phase.READY));
            driver().resume(id);
            boots.adopt(known.requireBoot());
        } else {
            boots.cleanUp();
            state.save(in(State.WAKING).withPhase(Phase.ALLOCATED));
        }
        return true;
    }

    private boolean restore() throws InterruptedException {
        try {
            boots.takeMemory();
            return states.restore(driver(), id);
        } catch (IOException | VmDriverException | BootException e) {
            log.warn("saved state is not usable, starting cold instance={}", id, e);
            states.delete(id);
            return false;
        }
    }

    private boolean advanceWaking(InstanceRecord known) throws InterruptedException {
        Optional<GuestChannel> channel = boots.link().channel();
        if (known.phase() != Phase.READY || channel.isEmpty()) {
            deadline = Instant.ofEpochMilli(sleep().sinceMs()).plus(SleepStatus.WAKE_TIMEOUT);
            if (now().isBefore(deadline)) {
                return false;
            }
            log.warn("instance did not wake in time instance={} phase={}", id, known.phase());
            endSleep(sleep());
            return true;
        }
        Request waiting = request.get();
        boolean cold = known.requireBoot().beganMs() >= sleep().sinceMs();
        prepareGuest(channel.get(), cold);
        if (waiting == null) {
            endSleep(sleep());
            return true;
        }
        long millis = Duration.between(waiting.at(), now()).toMillis();
        Cause cause = waiting.cause();
        endSleep(sleep().after(new SleepStatus.Wake(
                cause, waiting.at().truncatedTo(ChronoUnit.MILLIS).toString(), millis, cold)));
        record("woken in " + millis + " ms by " + cause.source().name().toLowerCase(Locale.ROOT)
                + (cause.address() == null ? "" : " " + cause.address() + " on port " + cause.port()));
        nextSample = now().plus(Idleness.interval(Duration.ZERO));
        return true;
    }

    private void prepareGuest(GuestChannel channel, boolean cold) throws InterruptedException {
        try {
            if (cold) {
                // The query makes init open its relays for IPv4 listeners, which a probe through the guest does not
                // need.
                for (WorkloadSpec.Port port :
                        state.record().workload().network().ports()) {
                    channel.listener(port.port(), GUEST_TIMEOUT);
                }
            } else {
                channel.correctClock();
                channel.release();
            }
        } catch (ChannelException e) {
            log.warn("guest did not respond after a wake instance={}", id, e);
        }
    }

    /** Delivers the held connections. From here on, the instance reports its actual phase. */
    private void endSleep(SleepRecord sleep) {
        network.release(id);
        states.delete(id);
        evicted.set(false);
        stayAwake(idleness);
        state.save(state.record().withSleep(sleep.in(State.AWAKE, now())));
    }

    /** Returns whether a client was waiting. */
    private boolean answer(boolean awake) {
        Request waiting = request.getAndSet(null);
        return waiting != null && waiting.served().complete(awake);
    }

    /** Writes a line to the agent's log and to the instance's. */
    private void record(String event) {
        InstanceRecord known = state.record();
        log.info("instance sleep changed instance={} event={}", id, event);
        node.logs()
                .system(
                        LogOrigin.of(known.workload(), node.nodeId()),
                        known.requireBoot().bootId(),
                        event);
    }

    private InstanceRecord in(State next) {
        return state.record().withSleep(sleep().in(next, now()));
    }

    private SleepRecord sleep() {
        return Objects.requireNonNullElse(state.record().sleep(), SleepRecord.NEVER_SLEPT);
    }

    private long hostBytes() {
        return driver().selfTest()
                .hostBytes(state.record().workload().resources().memoryBytes());
    }

    private boolean hasPassed(Instant since, Duration time) {
        return !now().isBefore(since.plus(time));
    }

    private VmDriver driver() {
        return node.host().driver(id, state.record().workload());
    }

    private Instant now() {
        return node.timeline().instant();
    }
}
