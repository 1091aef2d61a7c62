package dev.vt.control.cluster.continuousbackup;

import dev.vt.backup.format.BackupFormatException;
import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.eventlog.store.EventBlock;
import dev.vt.eventlog.store.LogArchive;
import dev.vt.eventlog.store.LogSegments;
import dev.vt.images.registry.BlobRef;
import dev.vt.images.registry.RegistryStore;
import dev.vt.kernel.Digests;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reads the continuous backup of one cluster from a store, for a restore. Used by one thread. */
public final class StoredBackup {
    private final SealedObjects objects;
    private final List<Chain> chains;

    /** @param dataDir receives each object before it is decrypted */
    public StoredBackup(ObjectStore store, String clusterId, KeyWrapper keys, Path dataDir, Clock clock)
            throws IOException {
        this.objects = new SealedObjects(store, clusterId, keys, dataDir, clock);
        this.chains = objects.chains();
    }

    /** Returns the ids of the clusters that have a backup in the store. */
    public static List<String> clusters(ObjectStore store) throws IOException {
        return store.list(SealedObjects.TOP).stream()
                .map(entry -> entry.key().substring(SealedObjects.TOP.length()))
                .filter(key -> key.contains("/log/"))
                .map(key -> key.substring(0, key.indexOf('/')))
                .distinct()
                .toList();
    }

    /** Returns the newest event in any history. Nodes may have seen it. */
    public long highestEventId() {
        return chains.stream().mapToLong(Chain::highestEventId).max().orElse(0);
    }

    /**
     * Returns the archive and the segments that restore the newest history up to an event.
     *
     * @throws BackupFormatException if the store has none, or lacks one of the segments
     */
    public List<Chain.Piece> select(long toEvent) {
        Chain chain = chains.reversed().stream()
                .filter(each ->
                        !each.pieces().isEmpty() && each.pieces().getFirst().lastEventId() <= toEvent)
                .findFirst()
                .orElseThrow(() -> new BackupFormatException("the store has no full backup"
                        + (toEvent == Long.MAX_VALUE ? "" : " from before event " + toEvent)));
        List<Chain.Piece> selected = new ArrayList<>();
        for (Chain.Piece piece : chain.pieces()) {
            selected.add(piece);
            if (piece.lastEventId() >= toEvent) {
                return selected;
            }
        }
        if (chain.broken()) {
            throw new BackupFormatException("the store lacks a segment" + fallback(selected.getLast()));
        }
        return selected;
    }

    private static String fallback(Chain.Piece lastGood) {
        return "; to restore what precedes it, add --to-event " + lastGood.lastEventId();
    }

    /** Restores the selected pieces into an empty database, completely or not at all. */
    public LogArchive.Contents readLog(List<Chain.Piece> pieces, PostgresAddress into, long toEvent)
            throws IOException {
        int[] current = {0};
        List<LogSegments.Source> segments = IntStream.range(1, pieces.size())
                .<LogSegments.Source>mapToObj(number -> () -> {
                    current[0] = number;
                    return objects.require(pieces.get(number).key());
                })
                .toList();
        EventBlock.Source blocks =
                name -> openBlock(objects.block(pieces.getFirst().masterKeyId(), name));
        try (InputStream archive = objects.require(pieces.getFirst().key())) {
            return LogSegments.read(into, archive, blocks, segments, toEvent);
        } catch (BackupFormatException e) {
            throw new BackupFormatException(
                    "cannot read " + pieces.get(current[0]).key() + ": " + e.getMessage()
                            + (current[0] == 0 ? "" : fallback(pieces.get(current[0] - 1))),
                    e);
        }
    }

    /** Opens a block so that errors name it. */
    private InputStream openBlock(String key) throws IOException {
        try {
            return new FilterInputStream(objects.require(key)) {
                @Override
                public int read(byte[] into, int offset, int length) throws IOException {
                    try {
                        return super.read(into, offset, length);
                    } catch (BackupFormatException e) {
                        throw inBlock(key, e);
                    }
                }
            };
        } catch (BackupFormatException e) {
            throw inBlock(key, e);
        }
    }

    private static BackupFormatException inBlock(String key, BackupFormatException cause) {
        return new BackupFormatException("block " + key + ": " + cause.getMessage(), cause);
    }

    /** Copies a blob into the registry. Returns false if the store has no complete and intact copy. */
    public boolean readBlob(BlobRef blob, RegistryStore registry) throws IOException {
        for (String keyId : chains.reversed().stream()
                .map(chain -> chain.id().masterKeyId())
                .distinct()
                .toList()) {
            if (download(objects.parts(keyId, blob), blob, registry.incoming(blob.digest()))) {
                registry.adopt(blob.digest());
                return true;
            }
        }
        Files.deleteIfExists(registry.incoming(blob.digest()));
        return false;
    }

    private boolean download(List<String> parts, BlobRef blob, Path target) throws IOException {
        MessageDigest digest = Digests.newSha256();
        try (OutputStream out = new DigestOutputStream(Files.newOutputStream(target), digest)) {
            for (String part : parts) {
                Optional<InputStream> content = objects.open(part);
                if (content.isEmpty()) {
                    return false;
                }
                try (InputStream in = content.get()) {
                    in.transferTo(out);
                }
            }
        } catch (BackupFormatException e) {
            // The caller reports the images that lack content; the rest of the restore is still useful.
            return false;
        }
        return HexFormat.of().formatHex(digest.digest()).equals(blob.digest().hex());
    }
}
