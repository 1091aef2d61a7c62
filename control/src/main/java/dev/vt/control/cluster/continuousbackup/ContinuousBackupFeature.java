package dev.vt.control.cluster.continuousbackup;

import dev.vt.api.node.BackupStore;
import dev.vt.control.cluster.backupstore.StoreLocality;
import dev.vt.control.cluster.blob.StoredImages;
import dev.vt.control.cluster.config.section.BackupSection;
import dev.vt.control.cluster.membership.ClusterCondition;
import dev.vt.control.cluster.metric.Families;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.postgres.PostgresAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Registers the continuous backup and its status. */
public final class ContinuousBackupFeature implements Feature {
    /**
     * The dependencies of the continuous backup.
     *
     * @param storeName the store that receives new backups, if one is configured
     * @param openStore returns a store with its credentials
     */
    public record Wiring(
            ServerContext context,
            Supplier<BackupSection> config,
            Supplier<Optional<String>> storeName,
            Function<String, Optional<BackupStore>> openStore,
            PostgresAddress database,
            StoredImages images,
            KeyWrapper keys,
            Path dataDir) {}

    private final Wiring wiring;
    private final ShippingReconciler reconciler;

    public ContinuousBackupFeature(Wiring wiring) {
        this.wiring = wiring;
        this.reconciler = new ShippingReconciler(wiring);
    }

    private ContinuousBackupStatus status() {
        StateReader state = wiring.context().state();
        return wiring.storeName()
                .get()
                .map(store -> {
                    Progress progress = Progress.read(state, store);
                    Instant unstoredSince = state.events(progress.lastEventId(), 1).stream()
                            .map(StoredEvent::occurredAt)
                            .findFirst()
                            .orElse(null);
                    return ContinuousBackupStatus.of(
                            progress,
                            state.head(),
                            unstoredSince,
                            wiring.config().get().segmentEvery(),
                            wiring.context().clock().instant());
                })
                .orElseGet(() -> ContinuousBackupStatus.off(state.head()));
    }

    public List<ClusterCondition> conditions() {
        ContinuousBackupStatus status = status();
        List<ClusterCondition> conditions = new ArrayList<>();
        if (status.state() == ContinuousBackupStatus.State.BEHIND) {
            conditions.add(new ClusterCondition(
                    "backup_behind",
                    "the backup of the control plane in store " + status.store() + " is " + status.lagSeconds()
                            + " s behind" + (status.error() == null ? "" : ": " + status.error())
                            + "; see vt cluster backups status",
                    null));
        }
        if (status.blobsUnavailable() > 0) {
            conditions.add(new ClusterCondition(
                    "backup_lacks_images",
                    "no reachable server has " + status.blobsUnavailable()
                            + " blobs of the built-in registry, so they are not backed up; push their images again",
                    null));
        }
        return conditions;
    }

    /** Whether a backup store is configured and keeps up with the control plane. */
    public boolean isCurrent() {
        return status().state() == ContinuousBackupStatus.State.CURRENT;
    }

    public Optional<String> storeName() {
        return wiring.storeName().get();
    }

    public boolean storeIsOnThisMachine() {
        return StoreLocality.firstIsOnThisMachine(wiring.config().get().stores());
    }

    public void updateGauges(ServerMetrics metrics) {
        ContinuousBackupStatus status = status();
        boolean off = status.state() == ContinuousBackupStatus.State.OFF;
        metrics.set(
                Families.CONTROL_PLANE_BACKUP_LAG,
                off ? List.of() : List.of(ServerMetrics.Reading.of(status.lagSeconds())));
    }

    @Override
    public String name() {
        return "continuous_backup";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(Endpoint.get(
                        "cluster.continuous_backup.get",
                        "/v1/cluster/continuous-backup",
                        Access.operator("cluster:read"),
                        call -> Reply.ok(RecordJson.write(status())))
                .withSignature(new Signature(
                        "Get how far the backup store is behind the control plane",
                        Signature.Kind.GET,
                        null,
                        ContinuousBackupStatus.class)));
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(reconciler);
    }
}
