package dev.vt.control.storage.volumebackup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.BackupStore;
import dev.vt.api.node.VolumeJob;
import dev.vt.backup.recovery.Catalog;
import dev.vt.control.cluster.backupstore.Rehearsal;
import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.storage.backuppolicy.StoredPolicies;
import dev.vt.control.storage.volume.Volume;
import dev.vt.control.storage.volume.Volumes;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.manifest.secrets.SecretBundle;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * The facade for volume jobs: starts and queries snapshots, backups and restores, and supplies them to node plans.
 * Thread-safe.
 */
public final class VolumeJobs {
    /** The claim scope that allows one running snapshot per volume. */
    private static final String RUNNING = "snapshot_running";

    private static final int SNAPSHOT_TIMEOUT_S = 600;
    static final int TRANSFER_TIMEOUT_S = 6 * 3600;

    private final StateReader state;
    private final Volumes volumes;
    private final Clusters clusters;
    private final Supplier<ClusterConfig> config;
    private final BackupStores stores;
    private final RepositoryKeys keys;
    private final StoredPolicies policies;

    /**
     * @param config the committed configuration; a cached one could be older than the event that woke a reconciler
     * @param secrets returns the secrets of an environment, for the credentials of stores
     * @param random generates repository keys
     */
    public VolumeJobs(
            StateReader state,
            Volumes volumes,
            Clusters clusters,
            Supplier<ClusterConfig> config,
            Function<String, SecretBundle> secrets,
            KeyWrapper wrapper,
            SecureRandom random) {
        this.state = state;
        this.volumes = volumes;
        this.clusters = clusters;
        this.config = config;
        this.stores = BackupStores.of(() -> config.get().backup().stores(), secrets, state, wrapper);
        this.keys = new RepositoryKeys(state, wrapper, random);
        this.policies = new StoredPolicies(state);
    }

    static Owner owner(AggregateRow row) {
        return new Owner(row.orgId(), row.projectId(), row.appId(), row.envId());
    }

    static void put(ObjectNode out, JobEvent.StatusChanged status) {
        out.put("status", status.status().word());
        out.put("reason_code", status.reasonCode()).put("detail", status.detail());
        out.put("size_bytes", status.sizeBytes() == 0 ? null : status.sizeBytes());
    }

    interface Row<T> {
        T of(ResultSet row) throws SQLException;
    }

    <T> Optional<T> find(String view, String id, Row<T> mapper) {
        return state.read(handle -> handle.createQuery("SELECT * FROM " + view + " WHERE id = :id")
                .bind("id", id)
                .map((row, context) -> mapper.of(row))
                .findOne());
    }

    Optional<Snapshot> snapshot(String id) {
        return find("snapshots", id, Snapshot::of);
    }

    Optional<Backup> backup(String id) {
        return find("backups", id, Backup::of);
    }

    Optional<Restore> restore(String id) {
        return find("restores", id, Restore::of);
    }

    /** Returns an unfinished backup that reads the snapshot. */
    Optional<Backup> reading(String snapshotId) {
        return state.read(handle -> handle.createQuery("SELECT * FROM backups WHERE snapshot_id = :snapshot"
                        + " AND status IN ('queued', 'running') ORDER BY id LIMIT 1")
                .bind("snapshot", snapshotId)
                .map((row, context) -> Backup.of(row))
                .findFirst());
    }

    public BackupStores stores() {
        return stores;
    }

    public RepositoryKeys keys() {
        return keys;
    }

    ClusterConfig settings() {
        return config.get();
    }

    private JobDecider.SnapshotFacts facts(Volume volume) {
        int users = state.read(handle -> handle.createQuery("SELECT count(*) FROM snapshots WHERE volume_id = :volume"
                        + " AND purpose = 'user' AND deleted_at IS NULL AND status <> 'failed'")
                .bind("volume", volume.id())
                .mapTo(Integer.class)
                .one());
        Volumes.Condition condition = volumes.condition(volume);
        return new JobDecider.SnapshotFacts(
                !volume.row().deleted(),
                volume.made(),
                condition.nodeOnline(),
                condition.poolLow(),
                users,
                config.get().storage().snapshotsPerVolume());
    }

    /** Starts a snapshot. Returns false if the draft is refused. */
    boolean start(Draft draft, Volume volume, String id, JobEvent.SnapshotCreated wanted) {
        AggregateKey key = Snapshot.key(id);
        draft.expect(key, 0).expect(volume.key(), volume.row().resourceVersion());
        boolean started = draft.decided(
                JobDecider.snapshot(wanted, facts(volume)), event -> event(key, volume.owner(), event, null));
        if (started) {
            draft.require(
                    new Precondition.Claim(RUNNING, volume.id(), key),
                    ErrorCode.SNAPSHOT_IN_PROGRESS,
                    "another snapshot of the volume is in progress");
        }
        return started;
    }

    /** Starts a backup and the snapshot that it reads. Returns false if the draft is refused. */
    boolean start(Draft draft, Volume volume, String backupId, String cause) {
        if (!stores.allowWrites()) {
            draft.refuse(Rehearsal.refusal());
            return false;
        }
        Optional<String> store = stores.first();
        if (store.isEmpty()) {
            draft.refuse(Problem.of(ErrorCode.NOT_SUPPORTED, "the cluster has no backup store")
                    .withHint("vt backups setup s3:https://HOST/BUCKET"));
            return false;
        }
        String snapshotId = draft.newId("snap");
        JobEvent.SnapshotCreated snapshot = new JobEvent.SnapshotCreated(
                volume.id(), volume.definition().homeNodeId(), JobEvent.SnapshotCreated.BACKUP, false, null);
        if (!start(draft, volume, snapshotId, snapshot)) {
            return false;
        }
        AggregateKey key = Backup.key(backupId);
        draft.expect(key, 0);
        draft.append(event(
                key,
                volume.owner(),
                new JobEvent.BackupCreated(snapshotId, volume.id(), store.get(), cause),
                backupId));
        keys.ensure(draft, volume.id());
        return true;
    }

    /** Returns why a backup cannot be restored. Only the node can tell whether it can reach the store. */
    Optional<Problem> unusable(Backup backup) {
        if (!backup.usable()) {
            return Optional.of(Problem.of(
                    ErrorCode.BACKUP_NOT_USABLE,
                    backup.row().deleted()
                            ? "the backup was pruned"
                            : "the backup is " + backup.status().status().word()));
        }
        return keys.exists(backup.created().volumeId())
                ? Optional.empty()
                : Optional.of(Problem.of(ErrorCode.BACKUP_NOT_USABLE, "the backup's key was destroyed"));
    }

    /**
     * Starts to restore a backup into a new volume. Returns empty if the draft is refused.
     *
     * @param nodeId the node for the new volume; null to choose one in the region of the original
     */
    Optional<Volumes.CreatedVolume> restore(
            Draft draft, Backup backup, String restoreId, String name, @Nullable String nodeId) {
        Optional<Volumes.CreatedVolume> made = volumes.forRestore(
                draft,
                backup.owner(),
                name,
                backup.volumeSize(),
                backup.fsUuid(),
                restoreId,
                backup.created().volumeId(),
                nodeId);
        made.ifPresent(volume -> {
            AggregateKey key = Restore.key(restoreId);
            draft.expect(key, 0).expect(backup.key(), backup.row().resourceVersion());
            JobEvent.RestoreCreated created = new JobEvent.RestoreCreated(
                    backup.id(), backup.created().volumeId(), volume.volumeId(), name, volume.nodeId());
            draft.append(event(key, backup.owner(), created, restoreId));
        });
        return made;
    }

    /**
     * The result of a job.
     *
     * @param failure its reason code; null if it succeeded or has not ended
     */
    public record Outcome(boolean ended, @Nullable String failure) {
        private static Outcome of(JobEvent.StatusChanged status) {
            return new Outcome(
                    status.status().ended(),
                    status.status() == JobState.FAILED
                            ? Objects.requireNonNullElse(status.reasonCode(), "driver_error")
                            : null);
        }
    }

    /** Returns the result of a backup or restore. */
    public Outcome outcome(String jobId) {
        return backup(jobId)
                .map(backup -> Outcome.of(backup.status()))
                .or(() -> restore(jobId).map(restore -> Outcome.of(restore.status())))
                .orElse(new Outcome(true, "not_found"));
    }

    /** Starts a backup for a volume move. Returns false if the draft is refused. */
    public boolean backUp(Draft draft, Volume volume, String backupId) {
        return start(draft, volume, backupId, JobEvent.BackupCreated.API);
    }

    /** Starts a restore for a volume move. The backup must have succeeded. */
    public Optional<Volumes.CreatedVolume> restore(
            Draft draft, String backupId, String restoreId, String name, String nodeId) {
        return backup(backupId).flatMap(backup -> restore(draft, backup, restoreId, name, nodeId));
    }

    /** Cancels a restore that is no longer needed, and frees its volume. */
    public void abandon(Draft draft, String restoreId) {
        restore(restoreId).ifPresent(restore -> {
            if (restore.status().status().ended()) {
                volumes.free(draft, restore.created().newVolumeId(), restore.id());
            } else {
                report(draft, restore, JobEvent.StatusChanged.failed("cancelled", null));
            }
        });
    }

    static NewEvent event(AggregateKey key, Owner owner, JobEvent event, @Nullable String correlation) {
        NewEvent out = new NewEvent(key, JobEventCodec.type(key.type(), event), owner, JobEventCodec.payload(event));
        return correlation == null ? out : out.correlatedWith(correlation);
    }

    /** Adds a node's report and its consequences to the draft. Ignores unknown jobs and the jobs of other nodes. */
    void report(Draft draft, String nodeId, String jobId, JobEvent.StatusChanged reported) {
        switch (jobId.substring(0, Math.max(0, jobId.indexOf('_')))) {
            case "snap" ->
                snapshot(jobId)
                        .filter(snapshot -> snapshot.created().sourceNodeId().equals(nodeId))
                        .ifPresent(snapshot -> report(draft, snapshot, reported));
            case "bak" ->
                backup(jobId)
                        .filter(backup -> backup.nodeId().equals(nodeId))
                        .ifPresent(backup -> report(draft, backup, reported));
            case "rst" ->
                restore(jobId)
                        .filter(restore -> restore.created().targetNodeId().equals(nodeId))
                        .ifPresent(restore -> report(draft, restore, reported));
            default -> {}
        }
    }

    private void report(Draft draft, Snapshot snapshot, JobEvent.StatusChanged reported) {
        draft.expect(snapshot.key(), snapshot.row().resourceVersion());
        boolean changed = draft.decided(
                JobDecider.report(snapshot.status().status(), reported),
                event -> event(snapshot.key(), snapshot.owner(), event, null));
        if (!changed || !reported.status().ended()) {
            return;
        }
        draft.require(new Precondition.Release(RUNNING, snapshot.created().volumeId(), snapshot.key()));
        if (reported.status() == JobState.FAILED) {
            reading(snapshot.id()).ifPresent(backup -> {
                draft.expect(backup.key(), backup.row().resourceVersion());
                draft.append(event(
                        backup.key(),
                        backup.owner(),
                        JobEvent.StatusChanged.failed("snapshot_missing", reported.reasonCode()),
                        backup.id()));
            });
        }
    }

    void report(Draft draft, Backup backup, JobEvent.StatusChanged reported) {
        draft.expect(backup.key(), backup.row().resourceVersion());
        boolean changed = draft.decided(
                JobDecider.report(backup.status().status(), reported),
                event -> event(backup.key(), backup.owner(), event, backup.id()));
        if (changed && reported.status().ended()) {
            snapshot(backup.created().snapshotId()).ifPresent(snapshot -> end(draft, snapshot));
        }
    }

    /** Deletes the snapshot of a backup that has ended, and cancels it first if it is unfinished. */
    private static void end(Draft draft, Snapshot snapshot) {
        if (snapshot.row().deleted()) {
            return;
        }
        draft.expect(snapshot.key(), snapshot.row().resourceVersion());
        if (!snapshot.status().status().ended()) {
            draft.append(
                    event(snapshot.key(), snapshot.owner(), JobEvent.StatusChanged.failed("cancelled", null), null));
            draft.require(new Precondition.Release(RUNNING, snapshot.created().volumeId(), snapshot.key()));
        }
        draft.append(event(snapshot.key(), snapshot.owner(), new JobEvent.SnapshotDeleted(), null));
    }

    /** A successful restore makes its verified volume available, with the backup policy of its source. A drill or a failed restore leaves no new volume. */
    void report(Draft draft, Restore restore, JobEvent.StatusChanged reported) {
        draft.expect(restore.key(), restore.row().resourceVersion());
        boolean changed = draft.decided(
                JobDecider.report(restore.status().status(), reported),
                event -> event(restore.key(), restore.owner(), event, restore.id()));
        if (changed && reported.status() == JobState.SUCCEEDED) {
            if (restore.isDrill()) {
                volumes.free(draft, restore.created().newVolumeId(), restore.id());
            } else if (restore.isInPlace()) {
                volumes.filled(draft, restore.created().newVolumeId(), restore.id());
            } else {
                String volumeId = restore.created().newVolumeId();
                volumes.filled(draft, volumeId, restore.id());
                policies.set(
                        draft,
                        volumeId,
                        restore.owner(),
                        policies.of(restore.created().sourceVolumeId()));
            }
        }
        if (changed && reported.status() == JobState.FAILED) {
            if (restore.isInPlace()) {
                volumes.restoreFailed(
                        draft, restore.created().newVolumeId(), restore.id(), String.valueOf(reported.reasonCode()));
            } else {
                volumes.discard(draft, restore.created().newVolumeId(), restore.id());
            }
        }
    }

    /**
     * Returns the latest successful backup, its duration and the duration of the latest restore. Missing values are
     * null.
     */
    public static ObjectNode recovery(Handle handle, String volumeId) {
        ObjectNode out = Json.object();
        handle.createQuery("""
                        SELECT b.id, b.created_at, extract(epoch FROM b.updated_at - b.created_at)::bigint AS backup_seconds,
                          r.restore_seconds
                        FROM (SELECT 1) one
                          LEFT JOIN LATERAL (SELECT * FROM backups WHERE volume_id = :volume AND status = 'succeeded'
                            AND deleted_at IS NULL ORDER BY created_at DESC, id DESC LIMIT 1) b ON true
                          LEFT JOIN LATERAL (SELECT extract(epoch FROM updated_at - created_at)::bigint AS restore_seconds
                            FROM restores WHERE source_volume_id = :volume AND status = 'succeeded'
                            ORDER BY created_at DESC, id DESC LIMIT 1) r ON true""")
                .bind("volume", volumeId)
                .map((row, context) -> {
                    Instant at = AggregateRow.nullableInstant(row, "created_at");
                    return out.put("last_backup_id", row.getString("id"))
                            .put("last_backup_at", at == null ? null : at.toString())
                            .put("backup_seconds", row.getObject("backup_seconds", Long.class))
                            .put("restore_seconds", row.getObject("restore_seconds", Long.class));
                })
                .one();
        return out;
    }

    /** Returns the ids of the completed snapshots that a node must retain, by volume id. */
    public static Map<String, List<String>> retainedSnapshots(Handle handle, String nodeId) {
        Map<String, List<String>> out = new HashMap<>();
        handle.createQuery("SELECT id, volume_id FROM snapshots WHERE source_node_id = :node"
                        + " AND deleted_at IS NULL AND status = 'succeeded' ORDER BY id")
                .bind("node", nodeId)
                .map((row, context) -> out.computeIfAbsent(row.getString("volume_id"), key -> new ArrayList<>())
                        .add(row.getString("id")))
                .list();
        return out;
    }

    /** Returns the jobs that a node must run. */
    public List<VolumeJob> of(Handle handle, String nodeId) {
        List<VolumeJob> out = new ArrayList<>();
        handle.createQuery("SELECT * FROM snapshots WHERE source_node_id = :node"
                        + " AND deleted_at IS NULL AND status IN ('queued', 'running') ORDER BY id")
                .bind("node", nodeId)
                .map((row, context) -> Snapshot.of(row))
                .forEach(snapshot -> out.add(new VolumeJob(
                        snapshot.id(),
                        VolumeJob.Kind.SNAPSHOT,
                        snapshot.created().volumeId(),
                        null,
                        null,
                        null,
                        null,
                        SNAPSHOT_TIMEOUT_S)));
        handle.createQuery("""
                        SELECT b.* FROM backups b JOIN snapshots s ON s.id = b.snapshot_id
                        WHERE b.node_id = :node AND b.status IN ('queued', 'running') AND s.status = 'succeeded'
                        ORDER BY b.id""")
                .bind("node", nodeId)
                .map((row, context) -> Backup.of(row))
                .forEach(backup -> out.add(new VolumeJob(
                        backup.id(),
                        VolumeJob.Kind.BACKUP,
                        backup.created().volumeId(),
                        backup.created().snapshotId(),
                        repository(backup),
                        null,
                        null,
                        backup.created().cause().equals(JobEvent.BackupCreated.SCHEDULE)
                                ? obsolete(handle, backup)
                                : List.of(),
                        TRANSFER_TIMEOUT_S)));
        handle.createQuery("""
                        SELECT r.id AS restore_id, r.new_volume_id, b.* FROM restores r JOIN backups b ON b.id = r.backup_id
                        WHERE r.target_node_id = :node AND r.status IN ('queued', 'running') ORDER BY r.id""")
                .bind("node", nodeId)
                .map((row, context) -> {
                    Backup backup = Backup.of(row);
                    return new VolumeJob(
                            row.getString("restore_id"),
                            VolumeJob.Kind.RESTORE,
                            row.getString("new_volume_id"),
                            null,
                            repository(backup),
                            backup.id(),
                            backup.status().plaintextSha256(),
                            TRANSFER_TIMEOUT_S);
                })
                .forEach(out::add);
        return out;
    }

    /**
     * Returns the volume's newest pruned or failed backups that no restore is reading. The node deletes only these,
     * never "all others", because an event log restored from its own backup does not know the most recent volume
     * backups.
     */
    private static List<String> obsolete(Handle handle, Backup backup) {
        return handle.createQuery("""
                        SELECT id FROM backups b WHERE volume_id = :volume AND (status = 'failed' OR deleted_at IS NOT NULL)
                          AND NOT EXISTS (SELECT 1 FROM restores r WHERE r.backup_id = b.id AND r.status IN ('queued', 'running'))
                        ORDER BY id DESC LIMIT 1000""")
                .bind("volume", backup.created().volumeId())
                .mapTo(String.class)
                .list();
    }

    private String repository(Backup backup) {
        return clusters.require().id() + "/"
                + Objects.requireNonNull(backup.row().orgId()) + "/"
                + keys.directory(backup.created().volumeId());
    }

    /**
     * The repository password and store of a job.
     *
     * @param password the receiver must wipe it
     */
    public record Credentials(Owner owner, byte[] password, BackupStore store) {
        @Override
        public String toString() {
            return "Credentials[redacted]";
        }
    }

    /**
     * Returns the credentials of a backup or restore in the node's current plan; empty for any other job.
     *
     * @throws dev.vt.control.crypto.masterkey.MasterKeyUnavailableException if this server lacks the master key
     */
    public Optional<Credentials> credentials(String nodeId, String jobId) {
        boolean planned = state.read(handle -> of(handle, nodeId)).stream()
                .anyMatch(job -> job.jobId().equals(jobId) && job.kind() != VolumeJob.Kind.SNAPSHOT);
        if (!planned) {
            return Optional.empty();
        }
        Optional<Backup> backup = backup(jobId)
                .or(() -> restore(jobId)
                        .flatMap(restore -> backup(restore.created().backupId())));
        return backup.flatMap(found -> stores.open(found.created().storeKey())
                .flatMap(store -> keys.open(found.created().volumeId())
                        .map(password -> new Credentials(found.owner(), password, store))));
    }

    /** Returns the volumes that have a restorable backup. */
    public List<Catalog.Subject> catalog() {
        return state
                .read(handle -> handle.select(
                                "SELECT * FROM backups WHERE status = 'succeeded' AND deleted_at IS NULL ORDER BY id")
                        .map((row, _) -> Backup.of(row))
                        .list())
                .stream()
                .collect(Collectors.groupingBy(backup -> backup.created().volumeId()))
                .values()
                .stream()
                .flatMap(backups -> catalogEntry(backups).stream())
                .toList();
    }

    private Optional<Catalog.Subject> catalogEntry(List<Backup> backups) {
        Backup newest = backups.getLast();
        String id = newest.created().volumeId();
        String name = volumes.find(id).map(Volume::name).orElse(newest.volumeName());
        String repository = repository(newest);
        List<Catalog.Backup> listed = backups.stream()
                .map(backup -> Catalog.Backup.of(
                        backup.id(),
                        backup.row().createdAt(),
                        backup.created().storeKey(),
                        new Catalog.Snapshot(
                                repository, backup.id(), backup.status().plaintextSha256(), Map.of())))
                .toList();
        return keys.open(id)
                .map(key -> new Catalog.Subject(
                        Catalog.Kind.VOLUME,
                        id,
                        newest.row().orgId(),
                        name,
                        new String(key, StandardCharsets.US_ASCII),
                        null,
                        listed));
    }
}
