package dev.vt.control.cluster.continuousbackup;

import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.control.cluster.backup.ServerFiles;
import dev.vt.control.cluster.blob.StoredImages;
import dev.vt.images.registry.BlobRef;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies the blobs of the built-in registry to the store, each once per master key. Used by one thread. */
final class ImageShipper {
    private static final Logger log = LoggerFactory.getLogger(ImageShipper.class);

    /** The time after which a run stops uploading, so that the log gets its turn. */
    private static final Duration BUDGET = Duration.ofSeconds(5);

    private static final Duration RETRY_UNAVAILABLE = Duration.ofSeconds(30);

    /** Allows for the difference between the clocks of the store and the server. */
    private static final Duration CLOCK_MARGIN = Duration.ofHours(1);

    private final SealedObjects objects;
    private final StoredImages images;
    private final String masterKeyId;
    private final Clock clock;
    private final Set<String> stored = new HashSet<>();
    private final Set<BlobRef> queued = new LinkedHashSet<>();
    private final Set<BlobRef> unavailable = new HashSet<>();
    private long seenChange;
    private Instant retryAt = Instant.MIN;

    ImageShipper(SealedObjects objects, StoredImages images, String masterKeyId, Clock clock) throws IOException {
        this.objects = objects;
        this.images = images;
        this.masterKeyId = masterKeyId;
        this.clock = clock;
        objects.store().list(objects.images() + masterKeyId + "/").forEach(entry -> stored.add(entry.key()));
    }

    int queued() {
        return queued.size();
    }

    /** Returns the number of blobs that neither the store nor any reachable server has. */
    int unavailable() {
        return unavailable.size();
    }

    void run() throws IOException {
        Instant now = clock.instant();
        long changed = images.references().lastChange();
        boolean retry = !unavailable.isEmpty() && now.isAfter(retryAt);
        if (retry) {
            unavailable.clear();
        }
        if (retry || changed > seenChange) {
            images.references().find(retry ? 0 : seenChange, now).stream()
                    .filter(blob -> !stored.containsAll(objects.parts(masterKeyId, blob)))
                    .forEach(queued::add);
            seenChange = changed;
        }
        long deadline = System.nanoTime() + BUDGET.toNanos();
        for (Iterator<BlobRef> next = queued.iterator(); next.hasNext() && ship(next.next(), deadline); ) {
            next.remove();
        }
    }

    /** Returns false if the time ran out. */
    private boolean ship(BlobRef blob, long deadline) throws IOException {
        if (System.nanoTime() - deadline > 0) {
            return false;
        }
        Optional<Path> file = images.file(blob);
        if (file.isEmpty()) {
            log.warn("no server has a blob, so it is not backed up digest={}", blob.digest());
            unavailable.add(blob);
            retryAt = clock.instant().plus(RETRY_UNAVAILABLE);
            return true;
        }
        List<String> parts = objects.parts(masterKeyId, blob);
        for (int i = 0; i < parts.size(); i++) {
            String part = parts.get(i);
            long offset = i * SealedObjects.PART_BYTES;
            if (!stored.contains(part)) {
                objects.put(
                        out -> ServerFiles.copy(
                                file.get(), offset, Math.min(SealedObjects.PART_BYTES, blob.size() - offset), out),
                        () -> Optional.of(part));
                stored.add(part);
                if (System.nanoTime() - deadline > 0) {
                    return false;
                }
            }
        }
        unavailable.remove(blob);
        return true;
    }

    /** Returns the objects that none of the retained chains can reference. */
    List<String> expired(List<Chain> retained) throws IOException {
        Instant oldest = retained.stream()
                .map(chain -> chain.id().startedAt())
                .min(Comparator.naturalOrder())
                .orElse(Instant.EPOCH)
                .minus(CLOCK_MARGIN);
        List<BlobRef> referenced = images.references().find(0, oldest);
        Set<String> needed = retained.stream()
                .map(chain -> chain.id().masterKeyId())
                .distinct()
                .flatMap(keyId -> referenced.stream().flatMap(blob -> objects.parts(keyId, blob).stream()))
                .collect(Collectors.toSet());
        // A newer blob may belong to a chain of another history, which this log does not describe.
        List<String> expired = objects.store().list(objects.images()).stream()
                .filter(entry ->
                        !needed.contains(entry.key()) && entry.modified().isBefore(oldest))
                .map(ObjectStore.Entry::key)
                .toList();
        expired.forEach(stored::remove);
        return expired;
    }

    /** Whether an object that had expired was uploaded again. */
    boolean needs(String key) {
        return stored.contains(key);
    }
}
