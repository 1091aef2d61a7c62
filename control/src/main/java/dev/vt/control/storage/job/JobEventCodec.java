package dev.vt.control.storage.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import org.jspecify.annotations.Nullable;

/** Converts job events to and from their stored form. Every form ever written has a golden file. */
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
        ObjectNode out = Json.object();
        switch (event) {
            case JobEvent.SnapshotCreated snapshot -> {
                out.put("volume_id", snapshot.volumeId())
                        .put("source_node_id", snapshot.sourceNodeId())
                        .put("purpose", snapshot.purpose())
                        .put("kept", snapshot.kept());
                putText(out, "note", snapshot.note());
            }
            case JobEvent.SnapshotDeleted() -> {}
            case JobEvent.BackupCreated(String snapshotId, String volumeId, String store, String cause) ->
                out.put("snapshot_id", snapshotId)
                        .put("volume_id", volumeId)
                        .put("store_key", store)
                        .put("cause", cause);
            case JobEvent.BackupPruned(String policy) -> out.put("policy", policy);
            case JobEvent.RestoreCreated restore ->
                out.put("backup_id", restore.backupId())
                        .put("source_volume_id", restore.sourceVolumeId())
                        .put("new_volume_id", restore.newVolumeId())
                        .put("new_volume_name", restore.newVolumeName())
                        .put("target_node_id", restore.targetNodeId());
            case JobEvent.StatusChanged changed -> {
                out.put("status", changed.status().word());
                putText(out, "reason_code", changed.reasonCode());
                putText(out, "detail", changed.detail());
                putNumber(out, "size_bytes", changed.sizeBytes());
                putNumber(out, "ciphertext_bytes", changed.storedBytes());
                putText(out, "consistency", changed.consistency());
                putText(out, "plaintext_sha256", changed.plaintextSha256());
            }
        }
        return out;
    }

    /** @throws IllegalArgumentException if the type is not a job event */
    static JobEvent parse(String type, JsonNode payload) {
        return switch (type) {
            case "snapshot.created" ->
                new JobEvent.SnapshotCreated(
                        payload.path("volume_id").asText(),
                        payload.path("source_node_id").asText(),
                        payload.path("purpose").asText(),
                        payload.path("kept").asBoolean(),
                        text(payload, "note"));
            case "snapshot.deleted" -> new JobEvent.SnapshotDeleted();
            case "backup.created" ->
                new JobEvent.BackupCreated(
                        payload.path("snapshot_id").asText(),
                        payload.path("volume_id").asText(),
                        payload.path("store_key").asText(),
                        payload.path("cause").asText());
            case "backup.pruned" ->
                new JobEvent.BackupPruned(payload.path("policy").asText());
            case "restore.created" ->
                new JobEvent.RestoreCreated(
                        payload.path("backup_id").asText(),
                        payload.path("source_volume_id").asText(),
                        payload.path("new_volume_id").asText(),
                        payload.path("new_volume_name").asText(),
                        payload.path("target_node_id").asText());
            case "snapshot.status_changed", "backup.status_changed", "restore.status_changed" ->
                new JobEvent.StatusChanged(
                        JobState.of(payload.path("status").asText()).orElseThrow(),
                        text(payload, "reason_code"),
                        text(payload, "detail"),
                        payload.path("size_bytes").asLong(),
                        payload.path("ciphertext_bytes").asLong(),
                        text(payload, "consistency"),
                        text(payload, "plaintext_sha256"));
            default -> throw new IllegalArgumentException("not a volume job event: " + type);
        };
    }

    private static void putNumber(ObjectNode out, String name, long value) {
        if (value != 0) {
            out.put(name, value);
        }
    }

    private static void putText(ObjectNode out, String name, @Nullable String value) {
        if (value != null && !value.isEmpty()) {
            out.put(name, value);
        }
    }

    private static @Nullable String text(JsonNode payload, String name) {
        return payload.has(name) ? payload.get(name).asText() : null;
    }
}
