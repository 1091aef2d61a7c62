package dev.vt.eventlog.raft;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftClientReply;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Combines submitted batches into Raft entries. One thread takes all waiting batches as one entry. Few entries are in
 * flight at a time, so batches accumulate while others are written, but a single caller is not delayed. The batches of
 * an entry share its cost in Ratis, including a sync on each server. Any thread may submit.
 */
final class Proposer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Proposer.class);
    /** One entry is applied while the next is replicated. */
    private static final int MAX_IN_FLIGHT = 2;

    private static final int ENTRY_BATCHES = 512;
    private static final int ENTRY_BYTES = 1024 * 1024;
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    /** The log that receives proposals. */
    @FunctionalInterface
    interface Target {
        /** @throws IOException if the log no longer accepts entries */
        CompletableFuture<RaftClientReply> propose(Proposal proposal) throws IOException;
    }

    private final Target target;
    private final BlockingQueue<Submission> queue;
    private final Semaphore free = new Semaphore(MAX_IN_FLIGHT);
    private final Thread thread =
            Thread.ofPlatform().name("raft-propose").daemon().unstarted(this::run);
    private volatile boolean closing;

    /** @param capacity how many submissions may wait */
    Proposer(Target target, int capacity) {
        this.target = target;
        this.queue = new ArrayBlockingQueue<>(capacity);
    }

    void start() {
        thread.start();
    }

    /** Queues a batch. Apply provides its result, unless it cannot be queued. */
    void submit(Submission submission) {
        if (closing || !queue.offer(submission)) {
            submission.unknown(closing ? "the log is closed" : "the log is overloaded");
        } else if (closing && queue.remove(submission)) {
            submission.unknown("the log is closed");
        }
    }

    private void run() {
        try {
            while (!closing) {
                Submission first = queue.poll(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
                if (first != null) {
                    try {
                        awaitTurn();
                    } catch (InterruptedException e) {
                        // It is no longer in the queue, so nothing else would complete it.
                        first.unknown("the log is closed");
                        throw e;
                    }
                    propose(gathered(first));
                }
            }
        } catch (InterruptedException e) {
            log.debug("the proposer is stopping");
        } finally {
            closing = true;
            abandonWaiting();
        }
    }

    private void abandonWaiting() {
        List<Submission> left = new ArrayList<>();
        queue.drainTo(left);
        left.forEach(submission -> submission.unknown("the log is closed"));
    }

    /** Waits for a free slot. Ratis completes every request that it accepted, at the latest when it closes. */
    private void awaitTurn() throws InterruptedException {
        while (!closing && !free.tryAcquire(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
            log.debug("still waiting for entries in flight");
        }
    }

    private List<Submission> gathered(Submission first) {
        List<Submission> entry = new ArrayList<>();
        int bytes = 0;
        for (@Nullable Submission next = first; next != null; next = queue.poll()) {
            // Skip batches whose callers have timed out.
            if (!next.answer().isDone()) {
                entry.add(next);
                bytes += next.bytes().length;
            }
            Submission waiting = queue.peek();
            if (entry.size() == ENTRY_BATCHES || waiting == null || bytes + waiting.bytes().length > ENTRY_BYTES) {
                break;
            }
        }
        return entry;
    }

    private void propose(List<Submission> entry) {
        if (closing || entry.isEmpty()) {
            entry.forEach(submission -> submission.unknown("the log is closed"));
            free.release();
            return;
        }
        Proposal proposal = new Proposal(entry);
        try {
            target.propose(proposal).whenComplete((reply, failure) -> {
                free.release();
                Throwable cause = reply == null ? failure : reply.getException();
                if (cause != null) {
                    log.debug("an entry was not confirmed", cause);
                    proposal.unknown("leadership was lost");
                }
            });
        } catch (IOException e) {
            log.debug("an entry was not accepted", e);
            proposal.unknown("the log is closed");
            free.release();
        } catch (RuntimeException e) {
            entry.forEach(submission -> submission.answer().completeExceptionally(e));
            free.release();
        }
    }

    /** Stops accepting batches and completes the queued ones. Ratis completes those in flight. */
    @Override
    public void close() {
        closing = true;
        thread.interrupt();
        try {
            thread.join(CLOSE_TIMEOUT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        abandonWaiting();
    }
}
