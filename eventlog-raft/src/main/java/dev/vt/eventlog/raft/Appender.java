package dev.vt.eventlog.raft;

import dev.vt.eventlog.AppendResult;
import dev.vt.eventlog.ApplyHaltedException;
import dev.vt.eventlog.Batch;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.store.EngineContext;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.apache.ratis.protocol.RaftClientReply;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Proposes batches on the leader, or forwards them to it, and waits for their results on the caller's thread. Thread-safe. */
final class Appender {
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Logger log = LoggerFactory.getLogger(Appender.class);

    /**
     * Limits the requests pending in Ratis. Unlike Ratis's own limits, it makes callers wait instead of refusing them.
     */
    private static final int IN_FLIGHT = 4000;

    private static final int IN_FLIGHT_KIB = 48 * 1024;

    private final EngineContext context;
    private final RatisServer ratis;
    private final EntryApplier applier;
    private final BatchTransport batches;
    private final BooleanSupplier leads;
    private final Proposer proposer;
    private final Semaphore slots = new Semaphore(IN_FLIGHT);
    private final Semaphore kibibytes = new Semaphore(IN_FLIGHT_KIB);

    Appender(
            EngineContext context,
            RatisServer ratis,
            EntryApplier applier,
            BatchTransport batches,
            BooleanSupplier leads) {
        this.context = context;
        this.ratis = ratis;
        this.applier = applier;
        this.batches = batches;
        this.leads = leads;
        this.proposer = new Proposer(this::propose, IN_FLIGHT);
    }

    void start() {
        proposer.start();
    }

    AppendResult append(Batch batch) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        return context.metrics().measured(() -> {
            refuseWhenHalted();
            Submission submission = new Submission(context.applier().prepare(batch));
            if (leads.getAsBoolean()) {
                return submitted(submission, deadline);
            }
            return isFenced(batch) ? new AppendResult.Unknown("not the leader") : toLeader(submission, deadline);
        });
    }

    /**
     * Whether the batch is fenced by an epoch. Such a batch is a leader's own work, and a former leader must not
     * forward it to its successor.
     */
    private static boolean isFenced(Batch batch) {
        return batch.preconditions().stream().anyMatch(Precondition.Fence.class::isInstance);
    }

    AppendResult appendFromServer(byte[] batch) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        Batch read;
        try {
            read = BatchCodec.read(ByteBuffer.wrap(batch)).batch();
        } catch (UnreadableEntryException e) {
            throw new IllegalArgumentException("not a batch", e);
        }
        if (isFenced(read)) {
            throw new IllegalArgumentException("a fenced batch cannot be forwarded");
        }
        return context.metrics().measured(() -> {
            refuseWhenHalted();
            // Validate again: every entry must match the leader's schemas, whichever server proposed it.
            Submission submission = new Submission(context.applier().prepare(read));
            return leads.getAsBoolean() ? submitted(submission, deadline) : new AppendResult.Unknown("not the leader");
        });
    }

    private AppendResult submitted(Submission submission, long deadline) {
        AppendResult result = submit(submission, deadline);
        if (result instanceof AppendResult.Unknown) {
            refuseWhenHalted();
        }
        return result;
    }

    private AppendResult toLeader(Submission submission, long deadline) {
        String leader = ratis.otherLeader().orElse("");
        if (leader.isEmpty()) {
            return new AppendResult.Unknown("no leader");
        }
        try {
            return batches.append(leader, submission.bytes(), Duration.ofNanos(left(deadline)));
        } catch (IOException e) {
            log.info("the leader did not answer an append leader={}", leader, e);
            return new AppendResult.Unknown("the leader did not answer");
        }
    }

    private AppendResult submit(Submission submission, long deadline) {
        int kib = 1 + submission.bytes().length / 1024;
        try {
            if (!slots.tryAcquire(left(deadline), TimeUnit.NANOSECONDS)) {
                return new AppendResult.Unknown("the log is overloaded");
            }
            try {
                if (!kibibytes.tryAcquire(kib, left(deadline), TimeUnit.NANOSECONDS)) {
                    return new AppendResult.Unknown("the log is overloaded");
                }
                try {
                    return answered(submission, deadline);
                } finally {
                    kibibytes.release(kib);
                }
            } finally {
                slots.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new AppendResult.Unknown("interrupted");
        }
    }

    private AppendResult answered(Submission submission, long deadline) throws InterruptedException {
        proposer.submit(submission);
        try {
            try {
                return submission.answer().get(left(deadline), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                submission.unknown("no answer within " + TIMEOUT.toSeconds() + " s");
                return submission.answer().get();
            }
        } catch (ExecutionException e) {
            refuseWhenHalted();
            throw new IllegalStateException("append failed", e.getCause());
        }
    }

    private CompletableFuture<RaftClientReply> propose(Proposal proposal) throws IOException {
        CompletableFuture<RaftClientReply> reply = ratis.write(proposal);
        // Ratis has already appended or refused it, on this thread.
        if (!reply.isDone()) {
            applier.announce(proposal);
        }
        return reply;
    }

    private static long left(long deadline) {
        return Math.max(0, deadline - System.nanoTime());
    }

    private void refuseWhenHalted() {
        ApplyHaltedException cause = context.groups().halted();
        if (cause != null) {
            throw new ApplyHaltedException("the log has halted", cause);
        }
    }

    void close() {
        proposer.close();
    }
}
