package dev.vt.control.cluster.continuousbackup;

import dev.vt.eventlog.apply.LogHead;
import dev.vt.eventlog.postgres.PostgresAddress;
import dev.vt.eventlog.store.EventBlock;
import dev.vt.eventlog.store.LogSegments;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes one chain: its archive on creation, then its segments. Used by one thread. */
public final class ChainWriter {
    private static final Logger log = LoggerFactory.getLogger(ChainWriter.class);

    private final SealedObjects objects;
    private final PostgresAddress database;
    private final Chain.Id id;
    private final BlockShipper shipper;
    private final List<EventBlock> blocks;
    private LogSegments.Mark stored;
    private int pieces;

    /** The last batch whose changes are stored. It passes the mark if later batches changed nothing that a segment holds. */
    private long examinedBatch;

    private Instant storedAt;

    /** @param withBlocks whether the archive refers to shared blocks, instead of containing all events */
    public ChainWriter(SealedObjects objects, PostgresAddress database, Chain.Id id, boolean withBlocks)
            throws IOException {
        this.objects = objects;
        this.database = database;
        this.id = id;
        this.shipper = new BlockShipper(objects, id.masterKeyId());
        this.blocks = withBlocks ? shipper.ship(database, id.startedAt()) : List.of();
        LogSegments.Mark[] reached = new LogSegments.Mark[1];
        objects.put(
                out -> reached[0] = LogSegments.writeArchive(database, blocks, out),
                () -> Optional.of(id.key(objects.root(), 0, reached[0].head())));
        this.stored = reached[0];
        this.pieces = 1;
        this.examinedBatch = stored.head().appliedIndex();
        this.storedAt = id.startedAt();
        log.info("full backup of the control plane stored chain={} event={}", id.name(), lastEventId());
    }

    Chain.Id id() {
        return id;
    }

    long lastEventId() {
        return stored.head().eventId();
    }

    Instant storedAt() {
        return storedAt;
    }

    int segments() {
        return pieces - 1;
    }

    boolean isBehind(LogHead head) {
        return head.appliedIndex() > examinedBatch;
    }

    /** Returns false if the store has lost the archive or one of its blocks, for example because it was emptied or mounted again. */
    boolean hasArchive() throws IOException {
        return !objects.store().list(id.directory(objects.root()) + "00000000-").isEmpty() && shipper.areStored(blocks);
    }

    /** Stores the changes since the last piece, if there are any. */
    void writeSegment(Instant now) throws IOException {
        LogSegments.Mark[] reached = new LogSegments.Mark[1];
        objects.put(
                out -> reached[0] = LogSegments.writeSegment(database, stored, out),
                () -> reached[0].hasSameContent(stored)
                        ? Optional.empty()
                        : Optional.of(id.key(objects.root(), pieces, reached[0].head())));
        examinedBatch = reached[0].head().appliedIndex();
        if (!reached[0].hasSameContent(stored)) {
            stored = reached[0];
            storedAt = now;
            pieces++;
            log.debug("log segment stored chain={} event={}", id.name(), lastEventId());
        }
    }
}
