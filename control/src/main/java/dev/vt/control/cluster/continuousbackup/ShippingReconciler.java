package dev.vt.control.cluster.continuousbackup;

import dev.vt.api.node.BackupStore;
import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.control.cluster.backupstore.MissingBackups;
import dev.vt.control.cluster.config.section.BackupSection;
import dev.vt.control.cluster.metadata.Cluster;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.crypto.masterkey.MasterKeyUnavailableException;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.apply.LogHead;
import dev.vt.eventlog.store.EventStoreException;
import dev.vt.eventlog.store.LogSegments;
import dev.vt.kernel.ProblemException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the backup store up to date with the log and the images. Runs on its reconciler thread only. */
final class ShippingReconciler implements Reconciler {
    private static final Logger log = LoggerFactory.getLogger(ShippingReconciler.class);

    private static final Duration PERIOD = Duration.ofSeconds(2);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);
    private static final Duration CHECK_WHEN_IDLE = Duration.ofMinutes(1);

    /** Versions below this feature level cannot restore an archive with blocks. */
    private static final int BLOCKS_LEVEL = 6;

    /** A change in any of these starts a new chain. */
    private record Destination(BackupStore store, long leaderEpoch, String masterKeyId) {}

    private record Session(Destination destination, SealedObjects objects, ChainWriter chain, ImageShipper images) {}

    private final ContinuousBackupFeature.Wiring wiring;
    private final StateReader state;
    private final Clock clock;
    private @Nullable Session session;
    private final Deque<String> toDelete = new ArrayDeque<>();
    private boolean retentionPlanned;
    private Instant nextSegmentAt = Instant.MIN;
    private Instant checkedAt = Instant.EPOCH;
    private volatile boolean failing;

    ShippingReconciler(ContinuousBackupFeature.Wiring wiring) {
        this.wiring = wiring;
        this.state = wiring.context().state();
        this.clock = wiring.context().clock();
    }

    @Override
    public String name() {
        return "continuous-backup";
    }

    @Override
    public Duration period() {
        return failing ? AFTER_FAILURE : PERIOD;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("config.");
    }

    @Override
    public ReconcileReport reconcile() {
        Optional<String> name = wiring.storeName().get();
        OptionalLong epoch = wiring.context().leadership().epoch();
        if (name.isEmpty() || epoch.isEmpty()) {
            end();
            return ReconcileReport.NOTHING;
        }
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        Progress recorded = Progress.read(state, name.get());
        try {
            BackupStore store = wiring.openStore()
                    .apply(name.get())
                    .orElseThrow(() -> new IOException("it is no longer configured"));
            Session current =
                    ship(new Destination(store, epoch.getAsLong(), wiring.keys().primaryKeyId()), now);
            record(recorded, progress(current, recorded, now));
            failing = false;
            return prune(current);
        } catch (IOException
                | UncheckedIOException
                | EventStoreException
                | MasterKeyUnavailableException
                | ProblemException e) {
            String why = Objects.requireNonNullElse(e.getMessage(), e.getClass().getSimpleName());
            if (!failing) {
                log.error("cannot back up the control plane store={}", name.get(), e);
            }
            failing = true;
            Progress known = Progress.read(state, name.get());
            if (!why.equals(known.error())) {
                record(known, known.failed(why, now));
            }
            return new ReconcileReport(1, 0, List.of(why));
        }
    }

    private Session ship(Destination destination, Instant now) throws IOException {
        BackupSection config = wiring.config().get();
        Session current = session;
        if (current == null || !current.destination().equals(destination) || isFullDue(current.chain(), config, now)) {
            current = start(destination, now);
        }
        // Blobs first, so that a stored deploy rarely lacks its image.
        current.images().run();
        boolean segmentDue = failing || isSegmentDue(current.chain(), config, now);
        if (segmentDue || Duration.between(checkedAt, now).abs().compareTo(CHECK_WHEN_IDLE) >= 0) {
            checkedAt = now;
            if (!current.chain().hasArchive()) {
                String store = destination.store().name();
                log.warn("the store has lost the full backup, starting a new one store={}", store);
                wiring.context().system().asSystem(name(), draft -> {
                    new MissingBackups(state).recordLoss(draft, store);
                    draft.side(Progress.nothing(store).put());
                });
                current = start(destination, now);
            } else if (segmentDue) {
                Instant snapshotAt = clock.instant().truncatedTo(ChronoUnit.MILLIS);
                current.chain().writeSegment(snapshotAt);
                // Half of the limit, which leaves the other half for the upload.
                nextSegmentAt = snapshotAt.plus(config.segmentEvery().dividedBy(2));
            }
            current.images().run();
        }
        return current;
    }

    private static boolean isFullDue(ChainWriter chain, BackupSection config, Instant now) {
        return now.isAfter(chain.id().startedAt().plus(config.fullEvery()));
    }

    private boolean isSegmentDue(ChainWriter chain, BackupSection config, Instant now) {
        // The second test handles a clock that was set back, and a shorter interval.
        boolean waited = !now.isBefore(nextSegmentAt) || nextSegmentAt.isAfter(now.plus(config.segmentEvery()));
        return state.read(handle -> chain.isBehind(LogHead.read(handle))
                && (waited
                        || LogSegments.payloadBytesAfter(handle, chain.lastEventId())
                                >= config.segmentSize().bytes()));
    }

    private Session start(Destination destination, Instant now) throws IOException {
        end();
        ObjectStore store = ObjectStore.of(destination.store(), clock);
        try {
            Cluster cluster = new Clusters(state).require();
            SealedObjects objects = new SealedObjects(store, cluster.id(), wiring.keys(), wiring.dataDir(), clock);
            // First, because it finds an unreachable store before the whole log is read.
            ImageShipper images = new ImageShipper(objects, wiring.images(), destination.masterKeyId(), clock);
            Instant history = state.read(handle -> LogSegments.lastRestore(handle, cluster.id()))
                    .orElse(Instant.EPOCH)
                    .truncatedTo(ChronoUnit.MILLIS);
            Chain.Id id = new Chain.Id(history, state.head(), now, destination.masterKeyId());
            Session started = new Session(
                    destination,
                    objects,
                    new ChainWriter(objects, wiring.database(), id, cluster.featureLevel() >= BLOCKS_LEVEL),
                    images);
            session = started;
            retentionPlanned = false;
            toDelete.clear();
            nextSegmentAt = Instant.MIN;
            return started;
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    private void end() {
        if (session != null) {
            session.objects().store().close();
            session = null;
        }
    }

    /**
     * Applies retention once per chain, a few objects per run. It waits until the chain has its images, because it may become the only one. A store that
     * forbids deletion does not fail the backup.
     */
    private ReconcileReport prune(Session current) {
        if (current.images().queued() > 0) {
            return ReconcileReport.NOTHING;
        }
        ObjectStore store = current.objects().store();
        try {
            if (!retentionPlanned) {
                retentionPlanned = true;
                List<Chain> all = current.objects().chains();
                List<Chain> expired = Chain.expired(
                        all,
                        current.chain().id(),
                        wiring.config().get().controlPlaneKeepLast(),
                        wiring.config().get().fullEvery());
                // Newest object first, so that a partly deleted chain stays readable.
                expired.forEach(chain -> toDelete.addAll(chain.keys().reversed()));
                List<Chain> retained =
                        all.stream().filter(chain -> !expired.contains(chain)).toList();
                toDelete.addAll(current.images().expired(retained));
                toDelete.addAll(
                        BlockShipper.expired(current.objects(), current.chain().id(), retained));
            }
            long deadline = System.nanoTime() + PERIOD.toNanos();
            int deleted = 0;
            for (; !toDelete.isEmpty() && System.nanoTime() - deadline < 0; deleted++) {
                String key = toDelete.remove();
                if (!current.images().needs(key)) {
                    store.delete(key);
                }
            }
            return ReconcileReport.of(deleted, deleted);
        } catch (IOException e) {
            log.warn("cannot delete expired backups of the control plane, trying again after the next full backup", e);
            toDelete.clear();
            return ReconcileReport.NOTHING;
        }
    }

    private static Progress progress(Session current, Progress recorded, Instant now) {
        ChainWriter chain = current.chain();
        int queued = current.images().queued();
        return new Progress(
                recorded.store(),
                chain.lastEventId(),
                chain.id().startedAt(),
                chain.storedAt(),
                chain.segments(),
                queued,
                current.images().unavailable(),
                queued == 0 ? null : Objects.requireNonNullElse(recorded.incompleteSince(), now),
                null);
    }

    private void record(Progress recorded, Progress progress) {
        if (!progress.equals(recorded)) {
            wiring.context().system().asSystem(name(), draft -> draft.side(progress.put()));
        }
    }
}
