package dev.vt.eventlog.raft;

import dev.vt.eventlog.ApplyHaltedException;
import dev.vt.eventlog.store.EngineContext;
import dev.vt.eventlog.store.GroupApplier;
import dev.vt.eventlog.store.LogPosition;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies committed entries in order. A dedicated platform thread drains a bounded queue and commits the queued entries
 * as one transaction. Transient failures are retried until they succeed; nothing is skipped. Any thread may add work,
 * but entries come from one.
 *
 * <p>Database commits are asynchronous, because the Raft log is already on disk. If only the database crashes, it loses
 * its latest commits, which are then read from the Raft log again ({@link Entries}).
 */
final class EntryApplier implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(EntryApplier.class);
    private static final Duration RETRY = Duration.ofMillis(250);
    private static final int QUEUE = 1024;
    /** How long a follower waits for more entries, so that they share a commit. */
    private static final Duration LINGER = Duration.ofMillis(10);

    /** With this many queued entries, the wait ends early. */
    private static final int LINGER_MAX_ENTRIES = 32;

    /** A group ends with the entry that reaches one of these. */
    private static final int GROUP_BATCHES = 512;

    private static final int GROUP_EVENTS = 2048;

    /** Entries of this server's Raft log by their index. */
    @FunctionalInterface
    interface Entries {
        /** Returns null if the entry at this index is internal to Raft. */
        @Nullable
        CommittedEntry at(long index);
    }

    private sealed interface Work {
        record Entry(CommittedEntry entry) implements Work {}

        /** An entry that this server has proposed and appended to its log. */
        record Announcement(Proposal proposal) implements Work {}

        /** This server is no longer the leader, so its uncommitted proposals may be lost. */
        record LeadershipLost() implements Work {}

        /** Reached when everything added before has been applied. */
        record Marker(CompletableFuture<Void> reached) implements Work {}

        record Task<T>(Function<Handle, T> task, CompletableFuture<T> result) implements Work {}

        /** An entry that cannot be read. */
        record Poison(ApplyHaltedException cause) implements Work {}
    }

    private final EngineContext context;
    private final GroupApplier groups;
    private final Entries entries;
    private final Runnable onHalt;
    private final BlockingQueue<Work> queue = new ArrayBlockingQueue<>(QUEUE);
    private final Thread thread =
            Thread.ofPlatform().name("raft-apply").daemon().unstarted(this::run);

    private volatile @Nullable LogPosition applied;
    private volatile boolean closing;
    private volatile boolean urgent;
    private volatile long giveUpAt;
    private volatile boolean ended;
    private @Nullable Handle handle;
    private final SpeculativeApplier speculation;
    /** Work that must wait until the speculative transaction has ended. */
    private final Deque<Work> later = new ArrayDeque<>();

    private final AtomicBoolean hurrying = new AtomicBoolean();

    EntryApplier(EngineContext context, Entries entries, Runnable onHalt) {
        this.context = context;
        this.groups = context.groups();
        this.entries = entries;
        this.onHalt = onHalt;
        this.speculation = new SpeculativeApplier(groups, new ApplierAccess());
        context.earlyAcks().onWait(this::hurry);
    }

    /** The operations that {@link SpeculativeApplier} needs from this thread. */
    private final class ApplierAccess implements SpeculativeApplier.Applier {
        @Override
        public Handle connected() {
            return EntryApplier.this.connected();
        }

        @Override
        public void disconnect() {
            EntryApplier.this.disconnect();
        }

        @Override
        public @Nullable LogPosition applied() {
            return applied;
        }

        @Override
        public void wrote(LogPosition position) {
            applied = position;
            context.earlyAcks().readable(position.index());
        }

        @Override
        public void apply(List<CommittedEntry> committed) {
            applyAll(committed);
        }

        @Override
        public void acknowledge(Proposal proposal) {
            EntryApplier.this.acknowledge(proposal);
        }
    }

    /** Reads the applied position from the database, then starts applying later entries. */
    void start() {
        try (Handle reading = context.connect()) {
            applied = LogPosition.read(reading).orElse(null);
        }
        thread.start();
    }

    /** The entry applied last; null before the first. */
    @Nullable
    LogPosition applied() {
        return applied;
    }

    int waiting() {
        return queue.size();
    }

    /**
     * Queues an entry, blocking while the queue is full. An entry that was applied before the last restart is skipped.
     */
    void add(CommittedEntry entry) {
        if (!offer(new Work.Entry(entry))) {
            entry.abandoned("the log is closed");
        }
    }

    /** Reports that this server has appended a proposal to its log. Must be called in log order. */
    void announce(Proposal proposal) {
        offer(new Work.Announcement(proposal));
    }

    /** Reports the loss of leadership: announced proposals may never be committed. */
    void leadershipLost() {
        offer(new Work.LeadershipLost());
    }

    /**
     * Completes the callers' appends before the database commit; later reads on this server wait for that commit. Any
     * thread may call it.
     */
    void acknowledge(Proposal proposal) {
        if (groups.halted() == null) {
            context.earlyAcks()
                    .acknowledge(
                            proposal.position().index(),
                            proposal.submissions().stream()
                                    .map(Submission::batch)
                                    .toList());
            proposal.acknowledge();
        }
    }

    private void hurry() {
        if (hurrying.compareAndSet(false, true)) {
            marker().whenComplete((reached, failure) -> hurrying.set(false));
        }
    }

    /** Queues an unreadable entry. Apply halts when it reaches it. */
    void halt(ApplyHaltedException cause) {
        offer(new Work.Poison(cause));
    }

    /** Returns a future that completes when all earlier work has been applied, or fails if it never will be. */
    CompletableFuture<Void> marker() {
        CompletableFuture<Void> reached = new CompletableFuture<>();
        if (!offer(new Work.Marker(reached))) {
            reached.completeExceptionally(new IllegalStateException("the log is closed"));
        }
        return reached;
    }

    /** Runs between two groups on the apply thread, with its connection. */
    <T> CompletableFuture<T> task(Function<Handle, T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        if (!offer(new Work.Task<>(task, result))) {
            result.completeExceptionally(new IllegalStateException("the log is closed"));
        }
        return result;
    }

    private boolean offer(Work work) {
        try {
            while (!ended) {
                if (queue.offer(work, RETRY.toMillis(), TimeUnit.MILLISECONDS)) {
                    if (!(work instanceof Work.Entry || work instanceof Work.Announcement)) {
                        urgent = true;
                        LockSupport.unpark(thread);
                    }
                    // If the queue has ended, its final drain may have missed this work, so take it back.
                    return !ended || !queue.remove(work);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private void run() {
        try {
            while (!ended) {
                step();
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException("the apply thread was interrupted", e);
        } catch (Error e) {
            groups.halt(new ApplyHaltedException("the apply thread died", e));
            log.error("apply thread died", e);
            halted();
        } finally {
            ended = true;
            context.earlyAcks().end();
            disconnect();
            List<Work> left = new ArrayList<>(later);
            queue.drainTo(left);
            left.forEach(this::abandon);
        }
    }

    private void step() throws InterruptedException {
        if (isOverdue() && queue.isEmpty()) {
            speculation.forget();
            ended = true;
            return;
        }
        take(queue.poll(
                speculation.isOpen() ? speculation.idleTimeout().toNanos() : RETRY.toNanos(), TimeUnit.NANOSECONDS));
        while (!speculation.isOpen() && !later.isEmpty()) {
            alone(later.remove());
        }
        speculation.advance();
    }

    private void take(@Nullable Work work) throws InterruptedException {
        switch (work) {
            case null -> {
                if (speculation.isOpen()) {
                    speculation.pause();
                } else {
                    probeConnection();
                }
            }
            case Work.Announcement(Proposal proposal) -> speculation.announce(proposal);
            case Work.LeadershipLost lost -> speculation.forget();
            case Work.Entry(CommittedEntry entry) -> {
                if (!speculation.take(entry)) {
                    // First run the earlier work that was waiting for the open transaction.
                    while (!later.isEmpty()) {
                        alone(later.remove());
                    }
                    Work next = applyGroup(entry);
                    if (next != null) {
                        take(next);
                    }
                }
            }
            case Work.Marker marker -> last(marker);
            case Work.Task<?> task -> last(task);
            case Work.Poison poison -> last(poison);
        }
    }

    /** Runs the work after the speculative transaction, whose entries must first be committed in Raft. */
    private void last(Work work) {
        speculation.end();
        if (speculation.isOpen()) {
            later.add(work);
        } else {
            alone(work);
        }
    }

    private void alone(Work work) {
        switch (work) {
            case Work.Entry entry -> throw new IllegalStateException("an entry must be applied in a group");
            case Work.Announcement proposal ->
                throw new IllegalStateException("an announcement cannot be run as a task");
            case Work.LeadershipLost lost ->
                throw new IllegalStateException("a loss of leadership cannot be run as a task");
            case Work.Marker(CompletableFuture<Void> reached) -> {
                ApplyHaltedException halted = groups.halted();
                if (halted == null) {
                    reached.complete(null);
                } else {
                    reached.completeExceptionally(halted);
                }
            }
            case Work.Task<?> task -> run(task);
            case Work.Poison(ApplyHaltedException cause) -> {
                if (groups.halted() == null) {
                    groups.halt(cause);
                    log.error("apply halted", cause);
                    halted();
                }
            }
        }
    }

    private void halted() {
        context.earlyAcks().end();
        onHalt.run();
    }

    private <T> void run(Work.Task<T> task) {
        try {
            T result = task.task().apply(connected());
            // Update the position before completing the task: installing a snapshot changes it, and Ratis reads it
            // immediately.
            LogPosition position = LogPosition.read(connected()).orElse(null);
            applied = position;
            if (position != null) {
                context.earlyAcks().readable(position.index());
            }
            task.result().complete(result);
        } catch (RuntimeException e) {
            disconnect();
            task.result().completeExceptionally(e);
        }
    }

    /** Applies the queued entries as a group. Returns the first work item of another kind, if it met one. */
    private @Nullable Work applyGroup(CommittedEntry first) {
        List<CommittedEntry> group = new ArrayList<>();
        group.add(first);
        int batches = first.batches().size();
        int events = first.events();
        Work other = null;
        if (first.own() == null) {
            gather();
        }
        while (batches < GROUP_BATCHES && events < GROUP_EVENTS && other == null) {
            Work next = queue.poll();
            if (next == null) {
                break;
            }
            switch (next) {
                case Work.Entry(CommittedEntry entry) -> {
                    // No speculative transaction is open, so this only updates its bookkeeping.
                    speculation.take(entry);
                    group.add(entry);
                    batches += entry.batches().size();
                    events += entry.events();
                }
                case Work.Announcement(Proposal proposal) -> speculation.announce(proposal);
                case Work.LeadershipLost work -> other = work;
                case Work.Marker work -> other = work;
                case Work.Task<?> work -> other = work;
                case Work.Poison work -> other = work;
            }
        }
        applyAll(group);
        return other;
    }

    /**
     * Waits briefly for more entries, unless many are queued or other work is urgent. New entries do not wake this
     * thread.
     */
    private void gather() {
        long until = System.nanoTime() + LINGER.toNanos();
        for (long left = LINGER.toNanos(); left > 0 && !urgent && queue.size() < LINGER_MAX_ENTRIES; ) {
            LockSupport.parkNanos(this, left);
            left = until - System.nanoTime();
        }
        // The urgent work is in the queue, which is about to be drained.
        urgent = false;
    }

    private void applyAll(List<CommittedEntry> group) {
        try {
            applyUntilDone(group);
        } finally {
            // Batches that already have a result keep it.
            group.forEach(entry -> entry.abandoned(groups.halted() == null ? "the log is closed" : "the log halted"));
        }
    }

    private void applyUntilDone(List<CommittedEntry> group) {
        while (groups.halted() == null) {
            try {
                Handle connection = connected();
                LogPosition done = applied;
                List<CommittedEntry> left = group.stream()
                        .filter(entry -> done == null || entry.position().index() > done.index())
                        .toList();
                if (!left.isEmpty()) {
                    groups.apply(
                            connection,
                            left.stream()
                                    .flatMap(entry -> entry.parts().stream())
                                    .toList());
                    if (groups.halted() == null) {
                        applied = left.getLast().position();
                        context.earlyAcks().readable(left.getLast().position().index());
                    } else {
                        halted();
                    }
                }
                return;
            } catch (RuntimeException e) {
                disconnect();
                if (isOverdue()) {
                    log.warn("closing without having applied the last entries", e);
                    return;
                }
                log.warn("cannot apply, trying again entries={}", group.size(), e);
                LockSupport.parkNanos(RETRY.toNanos());
            }
        }
    }

    /**
     * Returns the connection, reconnecting if it was lost. After reconnecting, applies again the commits that a
     * database crash lost.
     */
    private Handle connected() {
        Handle open = handle;
        if (open != null) {
            return open;
        }
        Handle fresh = context.connect();
        try {
            fresh.execute("SET synchronous_commit = off");
            LogPosition stored = LogPosition.read(fresh).orElse(null);
            LogPosition known = applied;
            if (known != null && (stored == null || stored.index() < known.index())) {
                log.warn("the database has lost commits, applying them again stored={} known={}", stored, known);
                restore(fresh, stored == null ? 1 : stored.index() + 1, known.index());
            } else {
                applied = stored;
            }
        } catch (RuntimeException e) {
            fresh.close();
            throw e;
        }
        handle = fresh;
        return fresh;
    }

    /** Probes the database while idle, so that commits lost in a crash are restored promptly. */
    private void probeConnection() {
        if (groups.halted() != null) {
            return;
        }
        try {
            connected().execute("SELECT 1");
        } catch (RuntimeException e) {
            log.warn("the database is not responding", e);
            disconnect();
        }
    }

    private void restore(Handle fresh, long from, long to) {
        for (long index = from; index <= to && groups.halted() == null; index++) {
            CommittedEntry entry = entries.at(index);
            if (entry != null) {
                groups.apply(fresh, entry.parts());
            }
        }
    }

    private void disconnect() {
        Handle open = handle;
        handle = null;
        if (open != null) {
            try {
                open.close();
            } catch (RuntimeException e) {
                log.debug("cannot close a broken connection", e);
            }
        }
    }

    private void abandon(Work work) {
        switch (work) {
            case Work.Entry(CommittedEntry entry) -> entry.abandoned("the log is closed");
            case Work.Announcement(Proposal proposal) -> proposal.unknown("the log is closed");
            case Work.LeadershipLost lost -> {}
            case Work.Marker(CompletableFuture<Void> reached) ->
                reached.completeExceptionally(new IllegalStateException("the log is closed"));
            case Work.Task<?> task ->
                task.result().completeExceptionally(new IllegalStateException("the log is closed"));
            case Work.Poison poison -> {}
        }
    }

    private boolean isOverdue() {
        return closing && System.nanoTime() - giveUpAt >= 0;
    }

    /** Limits how much longer this thread waits for an unresponsive database. */
    void giveUpAfter(Duration limit) {
        giveUpAt = System.nanoTime() + limit.toNanos();
        closing = true;
    }

    /** Applies the queued entries, unless the database is unresponsive. */
    @Override
    public void close() {
        giveUpAfter(Duration.ZERO);
        queue.offer(new Work.Marker(new CompletableFuture<>()));
        try {
            thread.join(Duration.ofSeconds(10));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
