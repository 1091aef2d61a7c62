package dev.vt.control.cluster.blob;

import dev.vt.control.cluster.membership.Servers.Server;
import dev.vt.images.OciDigest;
import dev.vt.images.registry.BlobPeers;
import dev.vt.images.registry.BlobRef;
import dev.vt.images.registry.RegistryException;
import dev.vt.images.registry.RegistryException.Code;
import dev.vt.images.registry.RegistryStore;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates the registry's blobs among the servers of a Raft group. Thread-safe; blocks the request threads that call
 * it.
 */
public final class ReplicatedBlobs implements BlobPeers, AutoCloseable {
    /**
     * The servers that hold blobs.
     *
     * @param voters the ids of the current voters
     * @param live all servers that have not left the cluster
     */
    public record Group(String self, Supplier<Set<String>> voters, Supplier<List<Server>> live) {
        List<Server> others() {
            return live.get().stream()
                    .filter(server -> !server.id().equals(self))
                    .toList();
        }
    }

    /**
     * The timeouts of replication.
     *
     * @param query for asking other servers which blobs they have
     * @param fetch for fetching blobs from another server
     * @param replicate for replicating a push to a majority of voters
     */
    public record Timeouts(Duration query, Duration fetch, Duration replicate) {
        /** Their sum is below the 60 s that a forwarded request waits for the leader. */
        public static final Timeouts DEFAULT =
                new Timeouts(Duration.ofSeconds(5), Duration.ofSeconds(20), Duration.ofSeconds(30));
    }

    private static final Logger log = LoggerFactory.getLogger(ReplicatedBlobs.class);
    private static final Duration SPREAD_TIMEOUT = Duration.ofMinutes(30);
    private static final int MAX_CONCURRENT_SPREADS = 64;

    private final RegistryStore store;
    private final Group group;
    private final BlobTransport transport;
    private final Timeouts timeouts;
    private final BlobFetcher fetch;
    private final Semaphore spreading = new Semaphore(MAX_CONCURRENT_SPREADS);

    public ReplicatedBlobs(RegistryStore store, Group group, BlobTransport transport, Timeouts timeouts) {
        this.store = store;
        this.group = group;
        this.transport = transport;
        this.timeouts = timeouts;
        this.fetch = new BlobFetcher(store, group::others, transport);
    }

    BlobFetcher fetcher() {
        return fetch;
    }

    @Override
    public Map<OciDigest, Long> uploads(String repository, Set<OciDigest> digests) {
        Map<OciDigest, Long> sizes = new HashMap<>();
        ask(repository, digests, found -> {
            found.forEach((digest, size) -> {
                if (digests.contains(digest) && size >= 0 && size <= store.maxBlobBytes()) {
                    sizes.putIfAbsent(digest, size);
                }
            });
            return sizes.size() == digests.size();
        });
        return sizes;
    }

    @Override
    public boolean have(BlobRef blob) {
        return ask("", List.of(blob.digest()), found -> {
            Long size = found.get(blob.digest());
            return size != null && size == blob.size();
        });
    }

    /** Asks all other servers concurrently, until a response is sufficient or all have responded. */
    private boolean ask(String repository, Collection<OciDigest> digests, Predicate<Map<OciDigest, Long>> enough) {
        List<Server> others = group.others();
        BlockingQueue<Map<OciDigest, Long>> answers = new ArrayBlockingQueue<>(Math.max(1, others.size()));
        for (Server server : others) {
            Thread.ofVirtual().name("blob-question").start(() -> answers.add(find(server, repository, digests)));
        }
        long deadline = System.nanoTime() + timeouts.query().toNanos();
        for (int i = 0; i < others.size(); i++) {
            Map<OciDigest, Long> answer = poll(answers, deadline);
            if (answer == null) {
                return false;
            }
            if (enough.test(answer)) {
                return true;
            }
        }
        return false;
    }

    private Map<OciDigest, Long> find(Server server, String repository, Collection<OciDigest> digests) {
        try {
            return transport.find(server, repository, digests);
        } catch (IOException e) {
            log.debug("cannot list the blobs of a server server={}", server.id(), e);
            return Map.of();
        }
    }

    @Override
    public boolean fetch(List<BlobRef> blobs) {
        List<CompletableFuture<Boolean>> transfers =
                blobs.stream().map(fetch::start).toList();
        long deadline = System.nanoTime() + timeouts.fetch().toNanos();
        try {
            boolean all = true;
            for (CompletableFuture<Boolean> each : transfers) {
                all &= each.get(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
            }
            return all;
        } catch (TimeoutException e) {
            throw unavailable("the content is still being fetched from another server; try again");
        } catch (ExecutionException e) {
            log.warn("cannot fetch blobs blobs={}", blobs.size(), e.getCause());
            throw unavailable("the content cannot be fetched from another server now; try again");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unavailable("the server is stopping");
        }
    }

    @Override
    public void replicate(List<BlobRef> blobs) {
        Set<String> voters = group.voters().get();
        int needed = voters.size() / 2 + 1;
        int have = voters.contains(group.self()) ? 1 : 0;
        List<Server> asked = group.others().stream()
                .filter(server -> voters.contains(server.id()))
                .toList();
        BlockingQueue<Boolean> answers = new ArrayBlockingQueue<>(Math.max(1, asked.size()));
        if (have < needed) {
            asked.forEach(server -> Thread.ofVirtual()
                    .name("blob-keep")
                    .start(() -> answers.add(keeps(server, blobs, timeouts.replicate()))));
        }
        long deadline = System.nanoTime() + timeouts.replicate().toNanos();
        for (int left = asked.size(); have < needed; left--) {
            Boolean kept = left == 0 ? null : poll(answers, deadline);
            if (kept == null) {
                throw unavailable(have + " of " + voters.size() + " servers have the content, but " + needed
                        + " are required; try again");
            }
            have += kept ? 1 : 0;
        }
    }

    @Override
    public void startReplication(BlobRef blob) {
        for (Server server : group.others()) {
            if (!spreading.tryAcquire()) {
                return;
            }
            Thread.ofVirtual().name("blob-spread").start(() -> {
                try {
                    keeps(server, List.of(blob), SPREAD_TIMEOUT);
                } finally {
                    spreading.release();
                }
            });
        }
    }

    private boolean keeps(Server server, List<BlobRef> blobs, Duration limit) {
        try {
            transport.keep(server, blobs, limit);
            return true;
        } catch (IOException e) {
            log.info("pushed blobs are not yet replicated to a server server={}", server.id(), e);
            return false;
        }
    }

    private static <T> T poll(BlockingQueue<T> answers, long deadline) {
        try {
            return answers.poll(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unavailable("the server is stopping");
        }
    }

    private static RegistryException unavailable(String message) {
        return new RegistryException(Code.UNAVAILABLE, message);
    }

    @Override
    public void close() {
        fetch.close();
    }
}
