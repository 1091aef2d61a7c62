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
import java.util.Deque;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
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

    /** Call it once, after the store is open. */
    public void start() {
        thread.start();
    }

    private void run() {
        long nextAll = System.nanoTime();
        long nextCollect = System.nanoTime();
        try {
            do {
                try {
                    boolean all = System.nanoTime() - nextAll >= 0;
                    catchUp(all);
                    if (all) {
                        nextAll = System.nanoTime() + FULL_SCAN_INTERVAL.toNanos();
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

    /**
     * Fetches the missing blobs of all manifests, or only of changed ones. A failed fetch is retried by the next full
     * pass.
     */
    private void catchUp(boolean all) {
        if (fetch == null) {
            return;
        }
        long changed = references.lastChange();
        long after = all ? 0 : seen;
        if (changed <= after) {
            return;
        }
        List<BlobRef> referenced = references.find(after, clock.instant());
        seen = changed;
        int missing = 0;
        Deque<CompletableFuture<Boolean>> transfers = new ArrayDeque<>();
        for (BlobRef blob : referenced) {
            if (closing.getCount() == 0) {
                return;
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
