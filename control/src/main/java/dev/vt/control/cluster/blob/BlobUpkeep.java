package dev.vt.control.cluster.blob;

import dev.vt.images.OciDigest;
import dev.vt.images.registry.BlobRef;
import dev.vt.images.registry.RegistryStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles this server's blob store with the log, on one virtual thread. It fetches referenced blobs that are
 * missing, so that a new or returning server catches up, and deletes blobs that have been unreferenced for a day. It
 * runs on every server.
 */
public final class BlobUpkeep implements AutoCloseable {
    /** Confirms that this server's views are up to date. */
    @FunctionalInterface
    public interface Confirmation {
        boolean confirm(Duration limit) throws InterruptedException;
    }

    private static final Logger log = LoggerFactory.getLogger(BlobUpkeep.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration FULL_SCAN_INTERVAL = Duration.ofMinutes(1);
    private static final Duration COLLECT_INTERVAL = Duration.ofHours(1);
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(5);
    /**
     * The grace period for unreferenced blobs. A push takes at most a minute from its first blob check to its event,
     * but the client's uploads may take much longer.
     */
    public static final Duration GRACE_PERIOD = Duration.ofDays(1);

    private static final int WINDOW = 16;

    private final BlobReferences references;
    private final RegistryStore store;
    private final @Nullable BlobFetcher fetch;
    private final Confirmation newest;
    private final InstantSource clock;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread = Thread.ofVirtual().name("blob-upkeep").unstarted(this::run);
    /** Used only by the upkeep thread. */
    private long seen;

    private Duration retryAfter = POLL_INTERVAL;
    private int reported = -1;
    private IntConsumer onMissing = _ -> {};

    /** @param blobs null for a single server, which has no peers to fetch from */
    public BlobUpkeep(
            BlobReferences references,
            RegistryStore store,
            @Nullable ReplicatedBlobs blobs,
            Confirmation newest,
            InstantSource clock) {
        this.references = references;
        this.store = store;
        this.fetch = blobs == null ? null : blobs.fetcher();
        this.newest = newest;
        this.clock = clock;
    }

    /**
     * Call it once, after the store is open.
     *
     * @param onMissing receives the number of blobs that could not be fetched, once this server has caught up and then on each change
     */
    public void start(IntConsumer onMissing) {
        this.onMissing = onMissing;
        thread.start();
    }

    private void run() {
        long nextAll = System.nanoTime();
        long nextCollect = System.nanoTime();
        try {
            do {
                try {
                    if (System.nanoTime() - nextAll >= 0) {
                        nextAll = System.nanoTime() + FULL_SCAN_INTERVAL.toNanos();
                        Duration pause = fullScan();
                        nextAll = System.nanoTime() + pause.toNanos();
                    } else if (catchUp(false) > 0) {
                        nextAll = System.nanoTime() + retryAfter.toNanos();
                    }
                    if (System.nanoTime() - nextCollect >= 0) {
                        nextCollect = System.nanoTime() + FULL_SCAN_INTERVAL.toNanos();
                        if (collect().isPresent()) {
                            nextCollect = System.nanoTime() + COLLECT_INTERVAL.toNanos();
                        }
                    }
                } catch (RuntimeException e) {
                    log.warn("cannot reconcile the registry's blobs, trying again", e);
                }
            } while (!closing.await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the time until the next one, which is short after a failure: the only other copy may be lost at any time. */
    private Duration fullScan() throws InterruptedException {
        if (fetch == null) {
            return FULL_SCAN_INTERVAL;
        }
        boolean caughtUp = reported >= 0 || newest.confirm(CONFIRM_TIMEOUT);
        int missing = catchUp(true);
        if (caughtUp && missing != reported && closing.getCount() > 0) {
            onMissing.accept(missing);
            reported = missing;
        }
        if (caughtUp && missing == 0) {
            retryAfter = POLL_INTERVAL;
            return FULL_SCAN_INTERVAL;
        }
        retryAfter = Collections.min(List.of(retryAfter.multipliedBy(2), FULL_SCAN_INTERVAL));
        return retryAfter;
    }

    /** Fetches the missing blobs of all manifests, or only of changed ones. Returns how many fetches failed. */
    private int catchUp(boolean all) {
        if (fetch == null) {
            return 0;
        }
        long changed = references.lastChange();
        long after = all ? 0 : seen;
        if (changed <= after) {
            return 0;
        }
        List<BlobRef> referenced = references.find(after, clock.instant());
        seen = changed;
        int missing = 0;
        Deque<CompletableFuture<Boolean>> transfers = new ArrayDeque<>();
        for (BlobRef blob : referenced) {
            if (closing.getCount() == 0) {
                return missing;
            }
            if (store.file(blob.digest()).isEmpty()) {
                transfers.add(fetch.start(blob));
            }
            if (transfers.size() >= WINDOW && !awaitFetched(transfers.remove())) {
                missing++;
            }
        }
        for (CompletableFuture<Boolean> each : transfers) {
            missing += awaitFetched(each) ? 0 : 1;
        }
        if (missing > 0) {
            log.warn("referenced blobs are not available on any reachable server blobs={}", missing);
        }
        return missing;
    }

    private static boolean awaitFetched(CompletableFuture<Boolean> fetched) {
        try {
            return fetched.join();
        } catch (CompletionException e) {
            log.debug("cannot fetch a referenced blob", e);
            return false;
        }
    }

    /** Deletes unreferenced blobs and returns their number, or empty if the views cannot be confirmed as up to date. */
    OptionalInt collect() throws InterruptedException {
        Instant before = clock.instant().minus(GRACE_PERIOD);
        if (!newest.confirm(CONFIRM_TIMEOUT)) {
            return OptionalInt.empty();
        }
        Set<OciDigest> referenced =
                references.find(0, before).stream().map(BlobRef::digest).collect(Collectors.toUnmodifiableSet());
        try {
            int gone = store.collect(referenced, before);
            if (gone > 0) {
                log.info("deleted unreferenced blobs files={}", gone);
            }
            return OptionalInt.of(gone);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Does not interrupt the thread, because that would break its database connection. */
    @Override
    public void close() {
        closing.countDown();
        try {
            thread.join(Duration.ofSeconds(10));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
