package dev.vt.control.storage.volumebackup;

import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.control.framework.resource.History;
import dev.vt.control.storage.volume.VolumeDefinition;
import dev.vt.control.storage.volume.Volumes;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Maintains the core views {@code snapshots}, {@code backups} and {@code restores}. */
final class VolumeJobProjection implements Projection {
    private static final AggregateTable SNAPSHOTS = table(
                    "snapshots",
                    "source_node_id text COLLATE \"C\" NOT NULL",
                    "purpose text COLLATE \"C\" NOT NULL",
                    "kept boolean NOT NULL",
                    "note text",
                    "volume_id text COLLATE \"C\" NOT NULL")
            .indexedBy("volume_id")
            .indexedBy("source_node_id, status");
    private static final AggregateTable BACKUPS = table(
                    "backups",
                    "snapshot_id text COLLATE \"C\" NOT NULL",
                    "volume_id text COLLATE \"C\" NOT NULL",
                    "store_key text COLLATE \"C\" NOT NULL",
                    "cause text COLLATE \"C\" NOT NULL",
                    "volume_size bigint NOT NULL",
                    "volume_name text COLLATE \"C\" NOT NULL",
                    "fs_uuid text COLLATE \"C\" NOT NULL",
                    "node_id text COLLATE \"C\" NOT NULL")
            .indexedBy("volume_id")
            .indexedBy("snapshot_id");
    private static final AggregateTable RESTORES = table(
                    "restores",
                    "backup_id text COLLATE \"C\" NOT NULL",
                    "source_volume_id text COLLATE \"C\" NOT NULL",
                    "new_volume_id text COLLATE \"C\" NOT NULL",
                    "new_volume_name text COLLATE \"C\" NOT NULL",
                    "target_node_id text COLLATE \"C\" NOT NULL")
            .indexedBy("target_node_id, status")
            .indexedBy("source_volume_id");

    /**
     * The row of a pruned or failed backup tells the next backup job to delete its data, so it stays until such a job
     * has succeeded or the volume's backups are erased. The first successful backup stays: the age of a missing drill
     * counts from it.
     */
    private static final String EXPIRED_BACKUP = """
            (deleted_at IS NOT NULL OR status = 'failed') AND updated_at < :before
              AND (EXISTS (SELECT 1 FROM backups later WHERE later.volume_id = backups.volume_id
                  AND later.status = 'succeeded' AND later.created_at > backups.updated_at)
                OR NOT EXISTS (SELECT 1 FROM backups live WHERE live.volume_id = backups.volume_id AND live.deleted_at IS NULL))
              AND (status <> 'succeeded' OR EXISTS (SELECT 1 FROM backups earlier WHERE earlier.volume_id = backups.volume_id
                AND earlier.status = 'succeeded' AND earlier.id < backups.id))""";

    /** A volume's newest restore and drill of each outcome stay: they schedule drills and estimate the restore time. */
    private static final String EXPIRED_RESTORE = """
            status IN ('succeeded', 'failed') AND updated_at < :before
              AND EXISTS (SELECT 1 FROM restores later WHERE later.source_volume_id = restores.source_volume_id
                AND later.status = restores.status AND later.id > restores.id
                AND (later.new_volume_name LIKE 'drill-%') = (restores.new_volume_name LIKE 'drill-%'))""";

    static final List<History> HISTORIES = List.of(
            History.of(History.Kind.VOLUME_SNAPSHOTS, SNAPSHOTS, "deleted_at < :before"),
            History.of(History.Kind.VOLUME_BACKUPS, BACKUPS, EXPIRED_BACKUP),
            History.of(History.Kind.VOLUME_RESTORES, RESTORES, EXPIRED_RESTORE));

    private static AggregateTable table(String name, String... own) {
        List<String> columns = new ArrayList<>(List.of(own));
        columns.addAll(List.of(
                "status text COLLATE \"C\" NOT NULL",
                "reason_code text COLLATE \"C\"",
                "detail text",
                "size_bytes bigint NOT NULL",
                "ciphertext_bytes bigint NOT NULL",
                "consistency text COLLATE \"C\"",
                "plaintext_sha256 text COLLATE \"C\""));
        return new AggregateTable(name, columns, List.of());
    }

    static JobEvent.StatusChanged status(ResultSet row) throws SQLException {
        return new JobEvent.StatusChanged(
                JobState.of(row.getString("status")).orElseThrow(),
                row.getString("reason_code"),
                row.getString("detail"),
                row.getLong("size_bytes"),
                row.getLong("ciphertext_bytes"),
                row.getString("consistency"),
                row.getString("plaintext_sha256"));
    }

    @Override
    public String name() {
        return "volume_jobs";
    }

    @Override
    public int codeVersion() {
        return 2;
    }

    @Override
    public List<String> ddl() {
        List<String> out = new ArrayList<>(SNAPSHOTS.ddl());
        out.addAll(BACKUPS.ddl());
        out.addAll(RESTORES.ddl());
        return out;
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(SNAPSHOTS.view(), BACKUPS.view(), RESTORES.view());
    }

    @Override
    public boolean handles(String eventType) {
        return eventType.startsWith("snapshot.") || eventType.startsWith("backup.") || eventType.startsWith("restore.");
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        AggregateTable table = switch (event.aggregate().type()) {
            case "snapshot" -> SNAPSHOTS;
            case "backup" -> BACKUPS;
            default -> RESTORES;
        };
        Map<String, @Nullable Object> row = new TreeMap<>();
        switch (JobEventCodec.parse(event.type(), event.payload())) {
            case JobEvent.SnapshotCreated snapshot -> {
                row.put("volume_id", snapshot.volumeId());
                row.put("source_node_id", snapshot.sourceNodeId());
                row.put("purpose", snapshot.purpose());
                row.put("kept", snapshot.kept());
                row.put("note", snapshot.note());
                insert(table, event, tx, row);
            }
            case JobEvent.BackupCreated backup -> {
                row.put("snapshot_id", backup.snapshotId());
                row.put("volume_id", backup.volumeId());
                row.put("store_key", backup.storeKey());
                row.put("cause", backup.cause());
                putVolume(backup.volumeId(), tx, row);
                insert(table, event, tx, row);
            }
            case JobEvent.RestoreCreated restore -> {
                row.put("backup_id", restore.backupId());
                row.put("source_volume_id", restore.sourceVolumeId());
                row.put("new_volume_id", restore.newVolumeId());
                row.put("new_volume_name", restore.newVolumeName());
                row.put("target_node_id", restore.targetNodeId());
                insert(table, event, tx, row);
            }
            case JobEvent.SnapshotDeleted() -> table.delete(tx, event);
            case JobEvent.BackupPruned(String policy) -> table.delete(tx, event);
            case JobEvent.StatusChanged changed -> {
                row.put("status", changed.status().word());
                row.put("reason_code", changed.reasonCode());
                row.put("detail", changed.detail());
                row.put("size_bytes", changed.sizeBytes());
                row.put("ciphertext_bytes", changed.storedBytes());
                row.put("consistency", changed.consistency());
                row.put("plaintext_sha256", changed.plaintextSha256());
                table.update(tx, event, row);
            }
        }
    }

    private static void insert(AggregateTable table, StoredEvent event, Handle tx, Map<String, @Nullable Object> row) {
        row.put("status", JobState.QUEUED.word());
        row.put("size_bytes", 0L);
        row.put("ciphertext_bytes", 0L);
        table.insert(tx, event, row);
    }

    /**
     * Copies the volume's attributes into the backup's row, because a restore needs them even after the volume is
     * deleted.
     */
    private static void putVolume(String volumeId, Handle tx, Map<String, @Nullable Object> row) {
        Optional<VolumeDefinition> volume = Volumes.definition(tx, volumeId);
        row.put("volume_size", volume.map(VolumeDefinition::sizeBytes).orElse(0L));
        row.put("volume_name", volume.map(VolumeDefinition::name).orElse(""));
        row.put("fs_uuid", volume.map(VolumeDefinition::fsUuid).orElse(""));
        row.put("node_id", volume.map(VolumeDefinition::homeNodeId).orElse(""));
    }
}
