package dev.vt.eventlog.raft;

import dev.vt.eventlog.AppendResult;
import dev.vt.eventlog.ApplyHaltedException;
import dev.vt.eventlog.Batch;
import dev.vt.eventlog.ViewDigests;
import dev.vt.eventlog.store.DigestTaker;
import dev.vt.eventlog.store.EngineContext;
import dev.vt.eventlog.store.Leadership;
import dev.vt.eventlog.store.LogEngine;
import dev.vt.eventlog.store.SnapshotSource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log engine of Raft mode: every server applies a batch once a majority has it on disk. A follower forwards appends
 * to the leader; its views may be stale, so correctness rests on the batch's preconditions. Thread-safe.
 */
public final class RaftEventLog implements LogEngine {
    private static final Logger log = LoggerFactory.getLogger(RaftEventLog.class);
    private static final Duration HALTED_STEP_DOWN_DELAY = Duration.ofMillis(500);

    private final EngineContext context;
    private final DigestTaker digests;
    private final EntryApplier applier;
    private final RatisServer ratis;
    private final CompletableFuture<Boolean> started = new CompletableFuture<>();
    private final Appender appender;
    private final Leadership leadership = new Leadership();
    private volatile @Nullable Throwable logFailure;
    private volatile boolean closing;

    private RaftEventLog(
            EngineContext context, RaftOptions options, SnapshotTransport transport, BatchTransport batches) {
        this.context = context;
        this.digests = context.digestViews(options.timing().digestEvents());
        this.applier = new EntryApplier(context, this::entryAt, this::stepAside);
        this.ratis = new RatisServer(
                options,
                new LogStateMachine(
                        context, applier, transport, options.timing().snapshotBytes(), new Events()));
        this.appender = new Appender(context, ratis, applier, batches, this::leads);
    }

    /**
     * Returns a factory for {@link dev.vt.eventlog.store.EventStore#open} that also passes the engine to {@code made}.
     */
    public static LogEngine.Factory factory(
            RaftOptions options, SnapshotTransport transport, BatchTransport batches, Consumer<RaftEventLog> made) {
        return context -> {
            RaftEventLog engine = new RaftEventLog(context, options, transport, batches);
            made.accept(engine);
            return engine;
        };
    }

    @Override
    public void start() {
        applier.start();
        ratis.start();
        started.complete(true);
        appender.start();
    }

    @Override
    public AppendResult append(Batch batch) {
        return appender.append(batch);
    }

    /**
     * Appends a batch that another server forwarded.
     *
     * @param batch as passed to {@link BatchTransport}
     * @throws IllegalArgumentException if the batch is invalid or fenced
     */
    public AppendResult appendFromServer(byte[] batch) {
        return appender.appendFromServer(batch);
    }

    @Override
    public @Nullable ApplyHaltedException halted() {
        return context.groups().halted();
    }

    /**
     * Returns why this server no longer takes part in the group, although it was not closed. Ratis never recovers from
     * these states, so the process must restart. Ratis has no callback for every close; the caller must poll.
     */
    public Optional<String> failure() {
        Throwable cause = logFailure;
        if (closing) {
            return Optional.empty();
        }
        if (cause != null) {
            return Optional.of("the Raft log cannot be written: " + cause.getMessage());
        }
        return ratis.hasClosed() ? Optional.of("the Raft server has closed unexpectedly") : Optional.empty();
    }

    /** For tests, which close it as Ratis does. */
    RaftServer server() {
        return ratis.server();
    }

    @Override
    public boolean leads() {
        return leadership.held() && halted() == null && !closing && ratis.isLeader();
    }

    @Override
    public boolean awaitLeadership(Duration timeout) throws InterruptedException {
        return leadership.await(timeout) && leads();
    }

    /** Returns the id of the leader, as far as this server knows. */
    public Optional<String> leader() {
        return ratis.leader();
    }

    /**
     * Returns the time since the last contact with the leader; zero on the leader itself, and empty if no leader is
     * known.
     */
    public Optional<Duration> sinceLeader() {
        return ratis.sinceLeader();
    }

    /**
     * A linearizable read barrier: waits until a majority has confirmed the leader and this server has applied
     * everything committed before the call. Works on every server.
     *
     * @return false on timeout or failure
     */
    public boolean barrier(Duration limit) throws InterruptedException {
        return ratis.barrier(limit);
    }

    /** Returns the digests of the core views, oldest first. All servers take them after the same events. */
    public List<ViewDigests> viewDigests() {
        return digests.kept();
    }

    /** Returns the source of the snapshots that lagging servers fetch through a {@link SnapshotTransport}. */
    public SnapshotSource snapshots() {
        return context.snapshots();
    }

    /**
     * Flushes the applied state to disk, records the term, index and configuration, and purges the log up to that
     * point, on this server only.
     *
     * @return the index of the last entry in the snapshot
     * @throws RaftLogException if that did not succeed within a minute
     */
    public long snapshot() {
        try {
            return ratis.takeSnapshot();
        } catch (IOException | ExecutionException e) {
            throw new RaftLogException("could not take a snapshot", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RaftLogException("interrupted while a snapshot was taken", e);
        }
    }

    /** Returns the interface for reading and changing the group's membership. */
    public RaftMembership membership() {
        return ratis.membership();
    }

    @Override
    public int waiting() {
        return applier.waiting();
    }

    private @Nullable CommittedEntry entryAt(long index) {
        return ratis.entryAt(index);
    }

    /** Gives up leadership. A server whose apply has halted still stores the log, but must not be the leader. */
    private void stepAside() {
        stepAside(Duration.ZERO);
    }

    private void stepAside(Duration after) {
        leadership.set(false);
        later("step aside", () -> {
            // If all servers have halted, leadership keeps rotating; the delay slows that down.
            Thread.sleep(after);
            if (ratis.isLeader() && !closing) {
                ratis.giveLeadershipAway();
            }
        });
    }

    private interface Action {
        void run() throws IOException, ExecutionException, InterruptedException;
    }

    private static void later(String what, Action action) {
        Thread.ofVirtual().name("raft-" + what).start(() -> {
            try {
                action.run();
            } catch (IOException | ExecutionException e) {
                log.warn("could not {}", what, e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Receives notifications from the state machine, on Ratis threads. */
    private final class Events implements LogStateMachine.Events {
        @Override
        public void leaderReady() {
            if (halted() != null) {
                stepAside(HALTED_STEP_DOWN_DELAY);
                return;
            }
            // A single voter can be elected before start() has returned.
            started.thenCompose(_ -> applier.marker()).whenComplete((reached, failure) -> {
                if (failure == null && ratis.isLeader()) {
                    leadership.set(true);
                }
            });
        }

        @Override
        public void notLeader() {
            leadership.set(false);
            applier.leadershipLost();
        }

        @Override
        public void snapshotDue() {
            later("take a snapshot", ratis::takeSnapshot);
        }

        @Override
        public void logFailed(Throwable cause) {
            if (logFailure == null) {
                logFailure = cause;
                log.error("cannot write the Raft log", cause);
            }
        }
    }

    /**
     * Shuts down gracefully: stops accepting appends, transfers leadership, applies and flushes everything, then
     * disconnects.
     */
    @Override
    public void close() {
        closing = true;
        if (ratis.isLeader()) {
            ratis.giveLeadershipAway();
        }
        leadership.set(false);
        appender.close();
        applier.giveUpAfter(Appender.TIMEOUT);
        ratis.close();
        applier.close();
        digests.close();
    }
}
