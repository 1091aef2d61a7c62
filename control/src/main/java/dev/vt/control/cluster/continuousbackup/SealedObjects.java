package dev.vt.control.cluster.continuousbackup;

import dev.vt.backup.format.BackupFile;
import dev.vt.backup.format.BackupFormatException;
import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.control.cluster.backup.BackupKey;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.images.registry.BlobRef;
import dev.vt.kernel.Ids;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** The objects of one cluster in a store, encrypted with the master key. They pass through a local file. Used by one thread. */
public final class SealedObjects {
    static final String TOP = "control-plane/";

    /** Keeps each upload short, so that a large image does not delay the log. */
    static final long PART_BYTES = 32 << 20;

    private final ObjectStore store;
    private final String root;
    private final BackupKey key;
    private final Path staged;
    private final Clock clock;
    private final SecureRandom random = new SecureRandom();

    public SealedObjects(ObjectStore store, String clusterId, KeyWrapper keys, Path dataDir, Clock clock) {
        this.store = store;
        this.root = TOP + clusterId + "/";
        this.key = new BackupKey.Master(keys);
        this.staged = dataDir.resolve("store-transfer");
        this.clock = clock;
    }

    ObjectStore store() {
        return store;
    }

    /** Returns the prefix of all keys of the cluster. */
    String root() {
        return root;
    }

    List<Chain> chains() throws IOException {
        return Chain.of(store.list(root + "log/"));
    }

    String blocks() {
        return root + "events/";
    }

    String block(String masterKeyId, String name) {
        return blocks() + masterKeyId + "/" + name + ".vtbackup";
    }

    String images() {
        return root + "images/";
    }

    /** Returns the keys of the parts of a blob, in order. */
    List<String> parts(String masterKeyId, BlobRef blob) {
        return LongStream.range(0, Math.max(1, Math.ceilDiv(blob.size(), PART_BYTES)))
                .mapToObj(part -> images() + masterKeyId + "/" + blob.digest().hex() + "." + part)
                .toList();
    }

    /** @param name returns the key once the content is written, or empty to store nothing */
    void put(BackupFile.Content content, Supplier<Optional<String>> name) throws IOException {
        Files.deleteIfExists(staged);
        try {
            BackupFile.create(staged, key, Ids.uuidV7(clock, random), clock.instant(), random, content);
            Optional<String> object = name.get();
            if (object.isPresent()) {
                store.put(object.get(), staged);
            }
        } finally {
            Files.deleteIfExists(staged);
        }
    }

    /** Like {@link #open}, for an object that must exist. */
    InputStream require(String object) throws IOException {
        return open(object).orElseThrow(() -> new BackupFormatException("it is no longer in the store"));
    }

    /** Returns the decrypted content; empty if there is no such object. */
    Optional<InputStream> open(String object) throws IOException {
        try {
            return store.get(object, staged) ? Optional.of(BackupFile.open(staged, key)) : Optional.empty();
        } finally {
            // An open file stays readable.
            Files.deleteIfExists(staged);
        }
    }
}
