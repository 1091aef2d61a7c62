package dev.vt.eventlog.store;

import dev.vt.eventlog.Projection;
import dev.vt.eventlog.ProjectionSet;
import dev.vt.eventlog.ViewDigests;
import dev.vt.eventlog.apply.LogHead;
import dev.vt.eventlog.apply.PreparedBatch;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.transaction.TransactionIsolationLevel;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes digests of the core views at fixed boundaries of the log: after the batch that contains event 10 000, 20 000
 * and so on, which is the same batch on every server. A virtual thread reads the views in a database snapshot; the
 * apply thread waits for that snapshot for at most {@link #SNAPSHOT_TIMEOUT}. Only one digest runs at a time.
 *
 * <p>If digests would exceed their time budget, only every second boundary is used, or every fourth, and so on. Powers
 * of two ensure that servers of different speeds still have boundaries in common. The apply thread calls {@link #upTo}
 * and {@link #applied}; any thread may call {@link #kept}.
 */
public final class DigestTaker implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(DigestTaker.class);
    private static final int KEPT = 8;
    private static final Duration SNAPSHOT_TIMEOUT = Duration.ofMillis(250);
    private static final Duration DIGEST_TIMEOUT = Duration.ofSeconds(30);
    /** Digests may take one part in this many of the elapsed time: a tenth of a core. */
    private static final int SHARE = 10;

    private static final int MAX_STRIDE = 1024;

    private final Database database;
    private final ProjectionSet projections;
    private final long every;
    private volatile List<ViewDigests> kept = List.of();
    private volatile boolean busy;
    private volatile long cost;
    private volatile boolean closing;
    private volatile @Nullable Thread thread;
    /** This field and the next are used only by the apply thread. */
    private long boundary;

    private long boundaryAt = System.nanoTime();

    /** @param every the number of events between boundaries */
    DigestTaker(Database database, ProjectionSet projections, long every) {
        this.database = database;
        this.projections = projections;
        this.every = every;
    }

    /** Returns the digests of the latest boundaries, oldest first. */
    public List<ViewDigests> kept() {
        return kept;
    }

    /** Returns how many of these batches can be committed together without passing the next boundary. */
    int upTo(long head, List<PreparedBatch> batches) {
        long boundary = (head / every + 1) * every;
        long reached = head;
        for (int i = 0; i < batches.size(); i++) {
            reached += batches.get(i).batch().events().size();
            if (reached >= boundary) {
                return i + 1;
            }
        }
        return batches.size();
    }

    /** Whether one of these batches reaches a boundary. */
    boolean reachesBoundary(long head, List<PreparedBatch> batches) {
        long events = batches.stream()
                .mapToLong(batch -> batch.batch().events().size())
                .sum();
        return (head + events) / every != head / every;
    }

    /** Reports that a batch with these events was committed, and no later events. */
    void applied(long first, long last) {
        if (last / every == (first - 1) / every || last == boundary) {
            return;
        }
        long now = System.nanoTime();
        long stride = stride(now - boundaryAt, cost);
        boundary = last;
        boundaryAt = now;
        if (busy || closing || last / every % stride != 0) {
            return;
        }
        busy = true;
        CountDownLatch standing = new CountDownLatch(1);
        thread = Thread.ofVirtual().name("view-digests").start(() -> take(last, standing));
        try {
            if (!standing.await(SNAPSHOT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                log.debug("skipping view digests because the snapshot is slow event={}", last);
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException("the apply thread was interrupted", e);
        }
    }

    /** @param interval between two boundaries */
    static long stride(long interval, long cost) {
        long stride = 1;
        while (stride < MAX_STRIDE && stride * interval < SHARE * cost) {
            stride *= 2;
        }
        return stride;
    }

    private void take(long eventId, CountDownLatch standing) {
        long start = System.nanoTime();
        try (Handle handle = database.connect(Database.LIVE)) {
            handle.useTransaction(TransactionIsolationLevel.REPEATABLE_READ, tx -> {
                Database.holdViews(tx);
                // The head differs if the apply thread did not wait, or reported a batch that it had applied earlier.
                boolean thisEvent = LogHead.read(tx).eventId() == eventId;
                standing.countDown();
                if (thisEvent) {
                    keep(new ViewDigests(eventId, digests(tx, start + DIGEST_TIMEOUT.toNanos())));
                }
            });
        } catch (RuntimeException e) {
            log.warn("cannot digest views, will retry at a later event event={}", eventId, e);
        } finally {
            standing.countDown();
            cost = System.nanoTime() - start;
            busy = false;
        }
    }

    private Map<String, String> digests(Handle tx, long deadline) {
        Map<String, String> digests = new TreeMap<>();
        for (Projection projection : projections.core()) {
            for (Projection.ViewTable table : projection.tables()) {
                if (closing || System.nanoTime() - deadline > 0) {
                    // Return the finished digests, which can still be compared.
                    return digests;
                }
                digests.put(table.name() + "@" + projection.codeVersion(), ViewDigest.of(tx, Database.LIVE, table));
            }
        }
        return digests;
    }

    /** Called only by the digest thread. */
    private void keep(ViewDigests digests) {
        Deque<ViewDigests> all = new ArrayDeque<>(kept);
        all.add(digests);
        if (all.size() > KEPT) {
            all.remove();
        }
        kept = List.copyOf(all);
        log.debug(
                "views digested event={} views={}",
                digests.eventId(),
                digests.digests().size());
    }

    /** Waits for the table that is being read. */
    @Override
    public void close() {
        closing = true;
        Thread running = thread;
        if (running != null) {
            try {
                running.join(DIGEST_TIMEOUT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
