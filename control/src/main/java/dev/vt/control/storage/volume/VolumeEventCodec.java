package dev.vt.control.storage.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import org.jspecify.annotations.Nullable;

/** Converts volume events to and from their stored form. Every form ever written has a golden file. */
final class VolumeEventCodec {
    static final String CREATED = "volume.created";
    static final String UPDATED = "volume.updated";
    static final String ADOPTED = "volume.adopted";
    static final String RESIZED = "volume.resized";
    static final String DELETED = "volume.deleted";
    static final String UNDELETED = "volume.undeleted";
    static final String STATUS_CHANGED = "volume.status_changed";

    private VolumeEventCodec() {}

    static String type(VolumeEvent event) {
        return switch (event) {
            case VolumeEvent.Created created -> CREATED;
            case VolumeEvent.Updated updated -> UPDATED;
            case VolumeEvent.Adopted adopted -> ADOPTED;
            case VolumeEvent.Resized resized -> RESIZED;
            case VolumeEvent.Deleted deleted -> DELETED;
            case VolumeEvent.Undeleted undeleted -> UNDELETED;
            case VolumeEvent.StatusChanged changed -> STATUS_CHANGED;
        };
    }

    static ObjectNode payload(VolumeEvent event) {
        ObjectNode out = Json.object();
        switch (event) {
            case VolumeEvent.Created(VolumeDefinition volume) -> {
                out.put("name", volume.name())
                        .put("size_bytes", volume.sizeBytes())
                        .put("filesystem", volume.filesystem())
                        .put("fs_uuid", volume.fsUuid())
                        .put("pool", volume.pool())
                        .put("backup_enabled", volume.backupEnabled())
                        .put("home_node_id", volume.homeNodeId());
                putText(out, "restore_id", volume.restoreId());
                out.put("managed_by", volume.managedBy());
                putText(out, "manifest_name", volume.manifestName());
            }
            case VolumeEvent.Updated(String name, Boolean backup) -> {
                putText(out, "name", name);
                if (backup != null) {
                    out.put("backup_enabled", backup);
                }
            }
            case VolumeEvent.Adopted(String node, String pool) ->
                out.put("home_node_id", node).put("pool", pool);
            case VolumeEvent.Resized(long size) -> out.put("size_bytes", size);
            case VolumeEvent.Deleted() -> {}
            case VolumeEvent.Undeleted() -> {}
            case VolumeEvent.StatusChanged(VolumeStatus status, String reason, String detail) -> {
                out.put("status", status.word());
                putText(out, "reason_code", reason);
                putText(out, "detail", detail);
            }
        }
        return out;
    }

    /** @throws IllegalArgumentException if the type is not a volume event */
    static VolumeEvent parse(String type, JsonNode payload) {
        return switch (type) {
            case CREATED ->
                new VolumeEvent.Created(new VolumeDefinition(
                        payload.path("name").asText(),
                        payload.path("size_bytes").asLong(),
                        payload.path("filesystem").asText(),
                        payload.path("fs_uuid").asText(),
                        payload.path("pool").asText(),
                        payload.path("backup_enabled").asBoolean(),
                        payload.path("home_node_id").asText(),
                        text(payload, "restore_id"),
                        payload.path("managed_by").asText(),
                        text(payload, "manifest_name")));
            case UPDATED ->
                new VolumeEvent.Updated(
                        text(payload, "name"),
                        payload.has("backup_enabled")
                                ? payload.get("backup_enabled").asBoolean()
                                : null);
            case ADOPTED ->
                new VolumeEvent.Adopted(
                        payload.path("home_node_id").asText(),
                        payload.path("pool").asText());
            case RESIZED -> new VolumeEvent.Resized(payload.path("size_bytes").asLong());
            case DELETED -> new VolumeEvent.Deleted();
            case UNDELETED -> new VolumeEvent.Undeleted();
            case STATUS_CHANGED ->
                new VolumeEvent.StatusChanged(
                        VolumeStatus.of(payload.path("status").asText()).orElseThrow(),
                        text(payload, "reason_code"),
                        text(payload, "detail"));
            default -> throw new IllegalArgumentException("not a volume event: " + type);
        };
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
