package dev.vt.control.storage.volume;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.ALWAYS;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.framework.resource.AggregateRow;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A volume in the API.
 *
 * @param heldUntil until when a deleted volume can be undeleted
 * @param recovery the age of its latest backup and the duration of a restore
 */
record VolumeResponse(
        @JsonUnwrapped AggregateRow row,
        @JsonUnwrapped VolumeDefinition definition,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String region,
        VolumeStatus status,
        @JsonInclude(ALWAYS) @Nullable String reasonCode,
        @JsonInclude(ALWAYS) @Nullable String detail,
        Instant statusSince,
        @Nullable Instant heldUntil,
        @JsonInclude(ALWAYS) @Nullable AttachmentResponse attachment,
        JsonNode recovery) {
    /** An attachment in the API. */
    record AttachmentResponse(
            @JsonUnwrapped AggregateRow row, @JsonUnwrapped AttachmentDefinition definition, boolean held) {
        static AttachmentResponse of(Attachment attachment) {
            return new AttachmentResponse(attachment.row(), attachment.definition(), attachment.held());
        }
    }

    /** @param hold how long the data of a deleted volume is retained */
    static VolumeResponse of(Volume volume, String region, Duration hold, JsonNode recovery) {
        Instant deletedAt = volume.row().deletedAt();
        boolean held = volume.state() instanceof VolumeState.Held;
        Attachment attachment = volume.attachment();
        return new VolumeResponse(
                volume.row(),
                volume.definition(),
                region,
                held ? VolumeStatus.DELETING : volume.status(),
                volume.reasonCode(),
                volume.detail(),
                volume.statusSince(),
                held && deletedAt != null ? deletedAt.plus(hold) : null,
                attachment == null ? null : AttachmentResponse.of(attachment),
                recovery);
    }
}
