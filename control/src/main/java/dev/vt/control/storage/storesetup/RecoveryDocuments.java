package dev.vt.control.storage.storesetup;

import dev.vt.api.node.BackupStore;
import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.backup.recovery.RecoveryObjects;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.cluster.backupstore.StoreRecords;
import dev.vt.control.cluster.backupstore.StoreRecords.RecoveryKey;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.storage.volumebackup.BackupStores;
import dev.vt.kernel.IoErrors;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the documents of each recovery file current in its store, and deletes those of revoked files. {@link #write} is thread-safe. */
final class RecoveryDocuments implements Reconciler {
    private static final Logger log = LoggerFactory.getLogger(RecoveryDocuments.class);
    private static final Duration PERIOD = Duration.ofSeconds(30);
    /** Repairs a store that has lost them, and replaces what another leader has written meanwhile. */
    private static final Duration REWRITE_EVERY = Duration.ofMinutes(10);

    private final ClusterDomain cluster;
    private final BackupStores stores;
    private final StoreRecords records;
    private final Supplier<Map<String, Record>> documents;
    private final Map<String, Map<String, Record>> written = new HashMap<>();
    private Instant clearedAt = Instant.EPOCH;

    RecoveryDocuments(
            ClusterDomain cluster, BackupStores stores, StoreRecords records, Supplier<Map<String, Record>> documents) {
        this.cluster = cluster;
        this.stores = stores;
        this.records = records;
        this.documents = documents;
    }

    @Override
    public String name() {
        return "recovery-documents";
    }

    @Override
    public Duration period() {
        return PERIOD;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("config.") || eventType.startsWith("audit.");
    }

    @Override
    public ReconcileReport reconcile() {
        List<RecoveryKey> keys = records.recoveryKeys();
        if (keys.isEmpty()) {
            return ReconcileReport.NOTHING;
        }
        Instant now = cluster.context.clock().instant();
        if (Duration.between(clearedAt, now).abs().compareTo(REWRITE_EVERY) > 0) {
            written.clear();
            clearedAt = now;
        }
        Map<String, Record> current = documents.get();
        List<String> problems = new ArrayList<>();
        for (RecoveryKey key : keys) {
            try {
                Optional<BackupStore> store = stores.open(
                        StoreList.nameFor(cluster.committedConfig().backup().stores(), key.location()));
                if (key.revoked()) {
                    forget(store, key);
                } else if (store.isPresent() && !current.equals(written.get(key.id()))) {
                    write(store.get(), key, current);
                    written.put(key.id(), current);
                }
            } catch (IOException e) {
                log.warn(
                        "cannot update the documents of a recovery file id={} error={}",
                        key.id(),
                        IoErrors.describe(e));
                problems.add(key.id() + ": " + IoErrors.describe(e));
            }
        }
        return new ReconcileReport(keys.size(), 0, problems);
    }

    void write(BackupStore store, RecoveryKey key) throws IOException {
        write(store, key, documents.get());
    }

    private void write(BackupStore store, RecoveryKey key, Map<String, Record> all) throws IOException {
        try (ObjectStore opened = ObjectStore.of(store, cluster.context.clock())) {
            for (Map.Entry<String, Record> document : all.entrySet()) {
                objects(opened).put(key.id(), key.publicKey(), document.getKey(), document.getValue());
            }
        }
    }

    private void forget(Optional<BackupStore> store, RecoveryKey key) throws IOException {
        if (store.isPresent()) {
            try (ObjectStore opened = ObjectStore.of(store.get(), cluster.context.clock())) {
                objects(opened).delete(key.id());
            }
        }
        cluster.context
                .system()
                .asSystem(
                        name(),
                        draft -> records.changeRecoveryKeys(
                                draft,
                                all -> all.stream()
                                        .filter(each -> !each.id().equals(key.id()))
                                        .toList()));
    }

    private RecoveryObjects objects(ObjectStore store) {
        return new RecoveryObjects(store, cluster.clusters.require().id());
    }
}
