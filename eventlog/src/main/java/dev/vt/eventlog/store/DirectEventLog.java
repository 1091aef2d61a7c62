package dev.vt.eventlog.store;

import dev.vt.eventlog.Actor;
import dev.vt.eventlog.AppendResult;
import dev.vt.eventlog.ApplyHaltedException;
import dev.vt.eventlog.Batch;
import dev.vt.eventlog.ChangeListener;
import dev.vt.eventlog.LogMetrics;
import dev.vt.eventlog.apply.BatchApplier;
import dev.vt.eventlog.apply.LogHead;
import dev.vt.eventlog.apply.PreparedBatch;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log engine of direct mode. One platform thread drains a bounded queue and commits the queued batches as one
 * transaction; callers wait for their results on their own threads. The thread's connection holds the advisory lock
 * that makes this server the leader, so losing the connection releases the lock and aborts the open transaction
 * together.
 */
final class DirectEventLog implements LogEngine {
    private static final Logger log = LoggerFactory.getLogger(DirectEventLog.class);
    private static final Duration APPEND_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration RETRY = Duration.ofMillis(250);
    private static final int QUEUE = 4096;
    private static final int GROUP_BATCHES = 512;
    private static final int GROUP_EVENTS = 2048;
    private static final int QUEUE_KIB = 64 * 1024;
    private static final Batch NOTHING = new Batch(
            "bat_nothing",
            Instant.EPOCH,
            Actor.system("eventlog"),
            "req_nothing",
            null,
            List.of(),
            List.of(),
            List.of());

    /** "vtlg"; advisory locks are per database. */
    private static final long LEADER_LOCK = 0x76746c67L;

    /** A queued batch and its future result. Compared by identity. */
    private static final class Pending implements GroupApplier.Entry {
        private final PreparedBatch batch;
        private final CompletableFuture<AppendResult> answer = new CompletableFuture<>();

        Pending(PreparedBatch batch) {
            this.batch = batch;
        }

        @Override
        public PreparedBatch batch() {
            return batch;
        }

        @Override
        public @Nullable LogPosition position() {
            return null;
        }

        @Override
        public void applied(AppendResult result) {
            answer.complete(result);
        }

        @Override
        public void failed(RuntimeException cause) {
            answer.completeExceptionally(cause);
        }
    }

    private final Database database;
    private final BatchApplier applier;
    private final GroupApplier groups;
    private final HeadSignal signal;
    private final LogMetrics metrics;
    private final ChangeListener changes;
    private final BlockingQueue<Pending> queue = new ArrayBlockingQueue<>(QUEUE);
    /** Bounds the bytes in the queue, as the queue bounds the batches. */
    private final Semaphore room = new Semaphore(QUEUE_KIB);

    private final CountDownLatch closing = new CountDownLatch(1);
    private final Leadership leadership = new Leadership();
    private final Thread thread;
    /** A sentinel that wakes the apply thread; it is never applied. */
    private final Pending wakeUp;

    private volatile boolean ended;

    DirectEventLog(EngineContext context, Database database, HeadSignal signal) {
        this.database = database;
        this.applier = context.applier();
        this.groups = context.groups();
        this.signal = signal;
        this.metrics = context.metrics();
        this.changes = context.changes();
        this.wakeUp = new Pending(applier.prepare(NOTHING));
        this.thread = Thread.ofPlatform().name("eventlog-apply").daemon().unstarted(this::run);
    }

    @Override
    public void start() {
        thread.start();
    }

    @Override
    public AppendResult append(Batch batch) {
        long deadline = System.nanoTime() + APPEND_TIMEOUT.toNanos();
        return metrics.measured(() -> appendUntil(batch, deadline));
    }

    private AppendResult appendUntil(Batch batch, long deadline) {
        refuseWhenHalted();
        Pending pending = new Pending(applier.prepare(batch));
        int kib = 1 + pending.batch.bytes() / 1024;
        try {
            if (!room.tryAcquire(kib, deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                return new AppendResult.Unknown("the log is overloaded");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new AppendResult.Unknown("interrupted");
        }
        try {
            return enqueueAndWait(pending, deadline);
        } finally {
            room.release(kib);
        }
    }

    private AppendResult enqueueAndWait(Pending pending, long deadline) {
        try {
            if (!queue.offer(pending, deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                return new AppendResult.Unknown("the log is overloaded");
            }
            if (ended && queue.remove(pending)) {
                refuseWhenHalted();
                return new AppendResult.Unknown("the log is closed");
            }
            return pending.answer.get(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            queue.remove(pending);
            return new AppendResult.Unknown("interrupted");
        } catch (TimeoutException e) {
            // Withdraw the batch, so that it is not applied long after its caller has given up.
            boolean untouched = queue.remove(pending);
            return new AppendResult.Unknown(
                    untouched && !leadership.held()
                            ? "no leader"
                            : "no answer within " + APPEND_TIMEOUT.toSeconds() + " s");
        } catch (ExecutionException e) {
            refuseWhenHalted();
            throw new IllegalStateException("append failed", e.getCause());
        }
    }

    private void refuseWhenHalted() {
        ApplyHaltedException cause = groups.halted();
        if (cause != null) {
            throw new ApplyHaltedException("the log has halted", cause);
        }
    }

    @Override
    public @Nullable ApplyHaltedException halted() {
        return groups.halted();
    }

    @Override
    public boolean leads() {
        return leadership.held() && groups.halted() == null;
    }

    @Override
    public boolean awaitLeadership(Duration timeout) throws InterruptedException {
        return leadership.await(timeout);
    }

    @Override
    public int waiting() {
        return queue.size();
    }

    /** The apply thread: connects, takes the lock, applies; starts over when the connection is lost. */
    private void run() {
        try {
            while (closing.getCount() > 0 && groups.halted() == null) {
                try (Handle handle = database.connect(Database.LIVE)) {
                    if (lead(handle)) {
                        applyUntilClosed(handle);
                    }
                } catch (RuntimeException e) {
                    if (closing.getCount() > 0) {
                        log.warn("event log lost its database connection, reconnecting", e);
                        pause();
                    }
                } finally {
                    leadership.set(false);
                }
            }
        } catch (Error e) {
            log.error("apply thread died", e);
        }
        // Set this before draining the queue: a caller that enqueues later sees it and withdraws its batch.
        ended = true;
        List<Pending> left = new ArrayList<>();
        queue.drainTo(left);
        answerUnknown(left, groups.halted() == null ? "the log is closed" : "the log has halted");
    }

    /** Waits for the leader lock. Until then another server is the leader, and this one follows its commits. */
    private boolean lead(Handle handle) {
        while (closing.getCount() > 0) {
            boolean locked = handle.createQuery("SELECT pg_try_advisory_lock(?)")
                    .bind(0, LEADER_LOCK)
                    .mapTo(Boolean.class)
                    .one();
            signal.raise(LogHead.read(handle).eventId());
            changes.everything();
            if (locked) {
                leadership.set(true);
                return true;
            }
            pause();
        }
        return false;
    }

    private void applyUntilClosed(Handle handle) {
        while (groups.halted() == null) {
            List<Pending> group = nextGroup();
            if (group.isEmpty()) {
                if (closing.getCount() == 0) {
                    return;
                }
                continue;
            }
            try {
                groups.apply(handle, group);
            } finally {
                // Batches without a result will not get one: the connection is lost, or this thread is exiting.
                answerUnknown(group, "the outcome of the commit is unknown");
            }
        }
    }

    /** Waits for one batch, then takes all that are queued, so that groups grow with the load. */
    private List<Pending> nextGroup() {
        List<Pending> group = new ArrayList<>();
        try {
            Pending first = queue.poll(RETRY.toMillis(), TimeUnit.MILLISECONDS);
            int events = 0;
            for (Pending next = first; next != null; next = queue.poll()) {
                if (next.equals(wakeUp)) {
                    break;
                }
                group.add(next);
                events += next.batch.batch().events().size();
                if (group.size() == GROUP_BATCHES || events >= GROUP_EVENTS) {
                    break;
                }
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException("the apply thread was interrupted", e);
        }
        return group;
    }

    private static void answerUnknown(List<Pending> group, String reason) {
        group.forEach(pending -> pending.answer.complete(new AppendResult.Unknown(reason)));
    }

    private void pause() {
        try {
            closing.await(RETRY.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw new IllegalStateException("the apply thread was interrupted", e);
        }
    }

    /** Applies the queued batches and releases the leader lock. */
    @Override
    public void close() {
        closing.countDown();
        queue.offer(wakeUp);
        try {
            thread.join(APPEND_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
