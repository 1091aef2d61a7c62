package dev.vt.control.cluster.continuousbackup;

import dev.vt.backup.format.BackupFormatException;
import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.eventlog.store.EventBlock;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies the blocks of the log to the store, each once per master key. Used by one thread. */
final class BlockShipper {
    private static final Logger log = LoggerFactory.getLogger(BlockShipper.class);

    /** All chains share a block, so it is read back on one of this many days. A prime, so that every interval between full backups reaches all blocks. */
    static final int CHECK_DAYS = 31;

    private static final Duration MIN_AGE_TO_DELETE = Duration.ofDays(1);

    private final SealedObjects objects;
    private final String masterKeyId;

    BlockShipper(SealedObjects objects, String masterKeyId) {
        this.objects = objects;
        this.masterKeyId = masterKeyId;
    }

    /** Uploads the blocks that are missing or found damaged, and returns those that an archive may refer to. */
    List<EventBlock> ship(PostgresAddress database, Instant now) throws IOException {
        Set<String> stored = storedKeys();
        long turn = Duration.between(Instant.EPOCH, now).toDays() % CHECK_DAYS;
        List<EventBlock> shipped = new ArrayList<>();
        for (EventBlock block : EventBlock.completed(database)) {
            String key = objects.block(masterKeyId, block.name());
            if (!stored.contains(key) || (shipped.size() % CHECK_DAYS == turn && !isReadable(key))) {
                if (!block.isIntactIn(database)) {
                    // The archive takes the remaining events, so that the chains of a healthy server do not inherit the
                    // damage.
                    log.error(
                            "the hash chain of this server's log is broken after={} last={}",
                            block.after(),
                            block.last());
                    break;
                }
                objects.put(out -> block.write(database, out), () -> Optional.of(key));
            }
            shipped.add(block);
        }
        return shipped;
    }

    private boolean isReadable(String key) throws IOException {
        try (InputStream in = objects.require(key)) {
            in.transferTo(OutputStream.nullOutputStream());
            return true;
        } catch (BackupFormatException e) {
            log.warn("a block of the log is damaged in the store, uploading it again object={}", key, e);
            return false;
        }
    }

    boolean areStored(List<EventBlock> blocks) throws IOException {
        return blocks.isEmpty()
                || storedKeys()
                        .containsAll(blocks.stream()
                                .map(block -> objects.block(masterKeyId, block.name()))
                                .toList());
    }

    private Set<String> storedKeys() throws IOException {
        return objects.store().list(objects.blocks() + masterKeyId + "/").stream()
                .map(ObjectStore.Entry::key)
                .collect(Collectors.toSet());
    }

    /** Returns the blocks of master keys that no retained chain uses. Recent ones stay: a successor uploads its blocks before its chain exists. */
    static List<String> expired(SealedObjects objects, Chain.Id current, List<Chain> retained) throws IOException {
        List<String> used = Stream.concat(Stream.of(current), retained.stream().map(Chain::id))
                .map(id -> objects.blocks() + id.masterKeyId() + "/")
                .toList();
        return objects.store().list(objects.blocks()).stream()
                .filter(entry -> entry.modified().isBefore(current.startedAt().minus(MIN_AGE_TO_DELETE)))
                .map(ObjectStore.Entry::key)
                .filter(key -> used.stream().noneMatch(key::startsWith))
                .toList();
    }
}
