package dev.vt.control.cluster.time;

import dev.vt.control.cluster.store.ControlStore;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.Batch;
import dev.vt.eventlog.Owner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this server's clock with the log's time, before appends and periodically on its own virtual thread. It is
 * active only with a {@link GuardedClock}; a simulated clock may skip any time. Thread-safe.
 */
public final class ClockMonitor implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ClockMonitor.class);
    private static final String COMPONENT = "clock";
    private static final Duration PERIOD = Duration.ofSeconds(10);
    private static final Duration CHECK_VALID_FOR = Duration.ofMinutes(1);
    private static final Duration MAX_IDLE = Duration.ofHours(1);

    /** @param ignored the jumps that servers are ignoring, by server name */
    public record Status(ClockState log, Map<String, GuardedClock.Jump> ignored) {}

    private final ControlStore store;
    private final ServerContext context;
    private final IdClock idClock;
    private final String serverId;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread = Thread.ofVirtual().name("clock-monitor").unstarted(this::run);
    private volatile Instant checkedAt = Instant.EPOCH;
    private volatile boolean needsRestart;

    /** Used only by the monitor's thread. */
    private Optional<GuardedClock.Jump> published = Optional.empty();

    public ClockMonitor(ControlStore store, ServerContext context, IdClock idClock, String serverId) {
        this.store = store;
        this.context = context;
        this.idClock = idClock;
        this.serverId = serverId;
    }

    /** Call it once, after the store is open and before the first append. */
    public void start() {
        if (context.clock() instanceof GuardedClock) {
            refresh();
            store.beforeAppend(this::admit);
            thread.start();
        }
    }

    /** @param serverNames by id */
    public Optional<Status> status(Supplier<Map<String, String>> serverNames) {
        if (!(context.clock() instanceof GuardedClock)) {
            return Optional.empty();
        }
        Map<String, GuardedClock.Jump> ignored = new TreeMap<>();
        serverNames
                .get()
                .forEach((id, name) -> (id.equals(serverId) ? ignoredJump() : IgnoredJumps.of(store, id))
                        .ifPresent(jump -> ignored.put(name, jump)));
        return Optional.of(new Status(refresh(), ignored));
    }

    /** Returns why the process must restart: its timers and certificates are dated by a clock that was wrong. */
    public Optional<String> failure() {
        return needsRestart ? Optional.of("the system clock was ahead and has been corrected") : Optional.empty();
    }

    Optional<GuardedClock.Jump> ignoredJump() {
        return context.clock() instanceof GuardedClock guarded ? guarded.jump() : Optional.empty();
    }

    ClockState refresh() {
        ClockState state = store.read(ClockState::read);
        idClock.follow(state);
        if (state.isFarBehind(checkedAt)) {
            checkedAt = Instant.EPOCH;
        }
        return state;
    }

    static void append(Draft draft, ClockState state, List<ClockEvent> events) {
        draft.expect(ClockEvent.KEY, state.version());
        events.forEach(event -> draft.append(ClockEvent.CODEC.encode(ClockEvent.KEY, Owner.NONE, event)));
    }

    /** Ensures that no batch moves the log's time far ahead before deletions are held. */
    private Batch admit(Batch batch) {
        Instant at = batch.proposedAt();
        if (Duration.between(checkedAt, at).abs().compareTo(CHECK_VALID_FOR) < 0
                || batch.events().stream().anyMatch(event -> ClockEvent.CODEC.knows(event.type()))) {
            return batch;
        }
        ClockState state = observe();
        if (state.isFarBehind(at) && store.featureLevel() >= ClockEvent.FEATURE_LEVEL) {
            // A follower cannot tell a jump from its own lag, so it leaves the time to the leader.
            return new Batch(
                    batch.batchId(),
                    state.logTime(),
                    batch.actor(),
                    batch.requestId(),
                    batch.idempotencyKey(),
                    batch.preconditions(),
                    batch.events(),
                    batch.sideOperations());
        }
        checkedAt = at;
        return batch;
    }

    /** On the leader, records a jump or its correction. */
    private ClockState observe() {
        ClockState before = refresh();
        List<ClockEvent> due = ClockDecider.observe(before, context.clock().instant());
        if (due.isEmpty() || !store.store().leads() || store.featureLevel() < ClockEvent.FEATURE_LEVEL) {
            return before;
        }
        // Without a fence, because this precedes the event that starts the leader's term.
        SystemMutations.Outcome outcome = context.system().onAnyServer(COMPONENT, draft -> {
            ClockState state = refresh();
            append(draft, state, ClockDecider.observe(state, draft.now()));
        });
        log.warn("the clock differs from the log's time, see vt cluster doctor events={} outcome={}", due, outcome);
        return refresh();
    }

    private void run() {
        try {
            while (!closing.await(PERIOD.toMillis(), TimeUnit.MILLISECONDS)) {
                try {
                    check();
                } catch (RuntimeException e) {
                    log.warn("cannot compare the clock with the log, trying again", e);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void check() {
        ClockState state = observe();
        Instant now = context.clock().instant();
        Optional<GuardedClock.Jump> jump = ignoredJump();
        if (jump.isPresent() && jump.get().size().isNegative()) {
            Instant system = now.plus(jump.get().size());
            // The second test applies once another server has set the log's time back.
            needsRestart = state.isJumpUndoneAt(system)
                    || (state.isFarBehind(now) && !state.isAheadOf(system) && !state.isFarBehind(system));
        }
        if (needsRestart) {
            return;
        }
        boolean changed =
                !jump.equals(published) || IgnoredJumps.of(store, serverId).isPresent() != jump.isPresent();
        // The write also advances the log's time, so that a quiet period is not taken for a jump.
        boolean idle = store.store().leads() && now.isAfter(state.logTime().plus(MAX_IDLE));
        if ((changed || idle)
                && context.system().onAnyServer(COMPONENT, draft -> draft.side(IgnoredJumps.set(serverId, jump)))
                        instanceof SystemMutations.Outcome.Applied) {
            published = jump;
        }
    }

    /** Does not interrupt the thread, because that would break its database connection. */
    @Override
    public void close() {
        closing.countDown();
        try {
            thread.join(PERIOD.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
