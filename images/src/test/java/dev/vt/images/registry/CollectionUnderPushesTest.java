package dev.vt.images.registry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.images.MediaTypes;
import dev.vt.images.OciDigest;
import dev.vt.images.registry.RegistryException.Code;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Pushes images from long-unreferenced layers while garbage collection deletes them, and checks that every acknowledged
 * push is complete. Days pass between pushes but not within one, which is what the retention period covers.
 */
class CollectionUnderPushesTest {
    private static final String REPOSITORY = "acme/web";
    private static final Duration KEPT = Duration.ofDays(1);
    private static final int LAYERS = 6;

    private static final class Days extends Clock {
        // Far in the past, so that upload markers, which use the file system's time, are not collected.
        private volatile Instant now = Instant.parse("2001-01-01T00:00:00Z");

        @Override
        public Instant instant() {
            return now;
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            throw new UnsupportedOperationException("only instants are asked for");
        }
    }

    private final Days clock = new Days();
    private final ReadWriteLock pushing = new ReentrantReadWriteLock();
    /** The digests that each manifest references, including its own. */
    private final Map<OciDigest, Set<OciDigest>> named = new ConcurrentHashMap<>();

    private final MemoryCatalog catalog = new MemoryCatalog();
    private final AtomicInteger uploads = new AtomicInteger();

    private static byte[] layer(int number) {
        return ("layer " + number).getBytes(UTF_8);
    }

    private static String descriptor(int layer) {
        return "{\"digest\":\"" + OciDigest.of(layer(layer)) + "\",\"size\":7}";
    }

    @Test
    void pushedImagesStayCompleteDuringGarbageCollection(@TempDir Path directory) throws Exception {
        RegistryStore store = new RegistryStore(directory, RegistryLimits.DEFAULT, clock);
        ManifestReceiver receiver = new ManifestReceiver(store, catalog, BlobPeers.NONE);
        AtomicBoolean done = new AtomicBoolean();
        int collected;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<Integer> collector = threads.submit(() -> collect(store, done));
            List<Future<?>> clients = new ArrayList<>();
            for (int client = 0; client < 4; client++) {
                Random random = new Random(client);
                clients.add(threads.submit(() -> {
                    for (int i = 0; i < 20; i++) {
                        pushAndForget(store, receiver, random);
                    }
                    return null;
                }));
            }
            for (Future<?> client : clients) {
                client.get();
            }
            // The last collection may have deleted everything.
            for (int number = 0; number < LAYERS; number++) {
                push(store, receiver, new TreeSet<>(Set.of(number)));
            }
            done.set(true);
            collected = collector.get();
        }
        assertThat(collected).as("files that went meanwhile").isPositive();
        assertThat(uploads.get()).as("layers that had to be sent again").isGreaterThan(LAYERS);
        assertThat(named).isNotEmpty();
        named.forEach((manifest, parts) -> assertThat(parts)
                .as(manifest.toString())
                .allMatch(part -> store.file(part).isPresent()));
    }

    /** Collects as the server does: reads the time first, then the referenced digests. */
    private int collect(RegistryStore store, AtomicBoolean done) throws IOException {
        int gone = 0;
        while (!done.get()) {
            Instant before = clock.instant().minus(KEPT);
            Set<OciDigest> now = named.values().stream().flatMap(Set::stream).collect(Collectors.toUnmodifiableSet());
            gone += store.collect(now, before);
        }
        return gone;
    }

    private void pushAndForget(RegistryStore store, ManifestReceiver receiver, Random random) throws IOException {
        SortedSet<Integer> layers = new TreeSet<>(List.of(random.nextInt(LAYERS), random.nextInt(LAYERS)));
        pushing.readLock().lock();
        try {
            push(store, receiver, layers);
        } finally {
            pushing.readLock().unlock();
        }
        if (random.nextInt(3) == 0) {
            // A week passes, in which most images are deleted.
            pushing.writeLock().lock();
            try {
                named.keySet().removeIf(manifest -> {
                    boolean goes = random.nextInt(4) > 0;
                    if (goes) {
                        catalog.deleteManifest(new RegistryAccess.Author("user", "usr_1"), REPOSITORY, manifest);
                    }
                    return goes;
                });
                clock.now = clock.now.plus(Duration.ofDays(7));
            } finally {
                pushing.writeLock().unlock();
            }
        }
    }

    /** Pushes as a client does: skips existing layers, and uploads them if the registry reports them missing. */
    private void push(RegistryStore store, ManifestReceiver receiver, SortedSet<Integer> layers) throws IOException {
        String parts =
                layers.stream().map(CollectionUnderPushesTest::descriptor).collect(Collectors.joining(","));
        byte[] manifest = ("{\"schemaVersion\":2,\"config\":" + descriptor(layers.getFirst()) + ",\"layers\":[" + parts
                        + "]}")
                .getBytes(UTF_8);
        OciDigest digest = OciDigest.of(manifest);
        while (true) {
            try {
                receiver.take(
                        new RegistryAccess.Author("user", "usr_1"),
                        REPOSITORY,
                        digest.toString(),
                        MediaTypes.OCI_MANIFEST,
                        manifest);
                break;
            } catch (RegistryException e) {
                assertThat(e.code()).isEqualTo(Code.MANIFEST_BLOB_UNKNOWN);
                for (int number : layers) {
                    String id = store.startUpload(REPOSITORY);
                    byte[] content = layer(number);
                    store.finish(REPOSITORY, id, 0, new ByteArrayInputStream(content), OciDigest.of(content));
                    uploads.incrementAndGet();
                }
            }
        }
        Set<OciDigest> all = layers.stream()
                .map(number -> OciDigest.of(layer(number)))
                .collect(Collectors.toCollection(ConcurrentHashMap::newKeySet));
        all.add(digest);
        named.put(digest, all);
    }
}
