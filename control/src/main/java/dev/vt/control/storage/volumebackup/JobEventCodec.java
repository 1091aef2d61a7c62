package dev.vt.control.storage.volumebackup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.json.RecordJson;

/**
 * Converts job events to and from their stored form. It is not an {@code EventCodec}, because one record, {@link JobEvent.StatusChanged},
 * is the payload of three event types. The schemas are hand-written.
 */
final class JobEventCodec {
    private JobEventCodec() {}

    /** @param aggregate {@code snapshot}, {@code backup} or {@code restore} */
    static String type(String aggregate, JobEvent event) {
        String verb = switch (event) {
            case JobEvent.SnapshotCreated created -> "created";
            case JobEvent.SnapshotDeleted deleted -> "deleted";
            case JobEvent.BackupCreated created -> "created";
            case JobEvent.BackupPruned pruned -> "pruned";
            case JobEvent.RestoreCreated created -> "created";
            case JobEvent.StatusChanged changed -> "status_changed";
        };
        return aggregate + "." + verb;
    }

    static ObjectNode payload(JobEvent event) {
        return RecordJson.write((Record) event);
    }

    /** @throws IllegalArgumentException if the type is not a job event */
    static JobEvent parse(String type, JsonNode payload) {
        Class<? extends JobEvent> record = switch (type) {
            case "snapshot.created" -> JobEvent.SnapshotCreated.class;
            case "snapshot.deleted" -> JobEvent.SnapshotDeleted.class;
            case "backup.created" -> JobEvent.BackupCreated.class;
            case "backup.pruned" -> JobEvent.BackupPruned.class;
            case "restore.created" -> JobEvent.RestoreCreated.class;
            case "snapshot.status_changed", "backup.status_changed", "restore.status_changed" ->
                JobEvent.StatusChanged.class;
            default -> throw new IllegalArgumentException("not a volume job event: " + type);
        };
        return RecordJson.read(payload, record);
    }
}
