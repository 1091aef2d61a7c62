package dev.vt.control.storage.move;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import org.jspecify.annotations.Nullable;

/** Converts move events to and from their stored form. Every form ever written has a golden file. */
final class MoveEventCodec {
    static final String CREATED = "volume_move.created";
    static final String ADVANCED = "volume_move.advanced";
    static final String ENDED = "volume_move.ended";

    private MoveEventCodec() {}

    static String type(MoveEvent event) {
        return switch (event) {
            case MoveEvent.Created created -> CREATED;
            case MoveEvent.Advanced advanced -> ADVANCED;
            case MoveEvent.Ended ended -> ENDED;
        };
    }

    static ObjectNode payload(MoveEvent event) {
        ObjectNode out = Json.object();
        switch (event) {
            case MoveEvent.Created created -> {
                out.put("volume_id", created.volumeId())
                        .put("source_node_id", created.sourceNodeId())
                        .put("target_node_id", created.targetNodeId());
                putText(out, "attachment_id", created.attachmentId());
                out.put("backup_id", created.backupId());
            }
            case MoveEvent.Advanced advanced -> {
                out.put("step", advanced.step().word());
                putText(out, "backup_id", advanced.backupId());
                putText(out, "restore_id", advanced.restoreId());
                putText(out, "new_volume_id", advanced.newVolumeId());
            }
            case MoveEvent.Ended ended -> {
                out.put("status", ended.status().word());
                putText(out, "reason_code", ended.reasonCode());
                putText(out, "detail", ended.detail());
            }
        }
        return out;
    }

    /** @throws IllegalArgumentException if the type is not a move event */
    static MoveEvent parse(String type, JsonNode payload) {
        return switch (type) {
            case CREATED ->
                new MoveEvent.Created(
                        payload.path("volume_id").asText(),
                        payload.path("source_node_id").asText(),
                        payload.path("target_node_id").asText(),
                        text(payload, "attachment_id"),
                        payload.path("backup_id").asText());
            case ADVANCED ->
                new MoveEvent.Advanced(
                        MoveStep.of(payload.path("step").asText()),
                        text(payload, "backup_id"),
                        text(payload, "restore_id"),
                        text(payload, "new_volume_id"));
            case ENDED ->
                new MoveEvent.Ended(
                        MoveStatus.of(payload.path("status").asText()),
                        text(payload, "reason_code"),
                        text(payload, "detail"));
            default -> throw new IllegalArgumentException("not a move event: " + type);
        };
    }

    private static void putText(ObjectNode out, String name, @Nullable String value) {
        if (value != null) {
            out.put(name, value);
        }
    }

    private static @Nullable String text(JsonNode payload, String name) {
        return payload.has(name) ? payload.get(name).asText() : null;
    }
}
