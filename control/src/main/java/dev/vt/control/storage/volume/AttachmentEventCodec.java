package dev.vt.control.storage.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;

/** Converts attachment events to and from their stored form. Every form ever written has a golden file. */
final class AttachmentEventCodec {
    static final String CREATED = "attachment.created";
    static final String HELD = "attachment.held";
    static final String RELEASED = "attachment.released";
    static final String DELETED = "attachment.deleted";

    private AttachmentEventCodec() {}

    static String type(AttachmentEvent event) {
        return switch (event) {
            case AttachmentEvent.Created created -> CREATED;
            case AttachmentEvent.Held held -> HELD;
            case AttachmentEvent.Released released -> RELEASED;
            case AttachmentEvent.Deleted deleted -> DELETED;
        };
    }

    static ObjectNode payload(AttachmentEvent event) {
        ObjectNode out = Json.object();
        switch (event) {
            case AttachmentEvent.Created(AttachmentDefinition attachment) -> {
                out.put("volume_id", attachment.volumeId())
                        .put("process_type", attachment.processType())
                        .put("mount_path", attachment.mountPath())
                        .put("read_only", attachment.readOnly())
                        .put("managed_by", attachment.managedBy());
                if (attachment.manifestName() != null) {
                    out.put("manifest_name", attachment.manifestName());
                }
            }
            case AttachmentEvent.Held() -> {}
            case AttachmentEvent.Released() -> {}
            case AttachmentEvent.Deleted() -> {}
        }
        return out;
    }

    /** @throws IllegalArgumentException if the type is not an attachment event */
    static AttachmentEvent parse(String type, JsonNode payload) {
        return switch (type) {
            case CREATED ->
                new AttachmentEvent.Created(new AttachmentDefinition(
                        payload.path("volume_id").asText(),
                        payload.path("process_type").asText(),
                        payload.path("mount_path").asText(),
                        payload.path("read_only").asBoolean(),
                        payload.path("managed_by").asText(),
                        payload.has("manifest_name")
                                ? payload.get("manifest_name").asText()
                                : null));
            case HELD -> new AttachmentEvent.Held();
            case RELEASED -> new AttachmentEvent.Released();
            case DELETED -> new AttachmentEvent.Deleted();
            default -> throw new IllegalArgumentException("not an attachment event: " + type);
        };
    }
}
