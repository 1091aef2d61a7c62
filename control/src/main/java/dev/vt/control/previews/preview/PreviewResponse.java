package dev.vt.control.previews.preview;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.resource.AggregateRow;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A preview in the API. */
@Ref("Preview")
record PreviewResponse(
        @JsonUnwrapped AggregateRow row,
        String name,

        @Doc("The outcome of its last update. Its environment reports the current health.")
        Status status,

        @Doc("What it waits for, or why it has failed or is deleted.") @Nullable
        String detail,

        String url,
        @Schema.Id("rel") String releaseId,
        long sequence,
        @Nullable String commit,
        Instant expiresAt,

        @Doc("Its fork of the app's database.") @Schema.Id("pg") @Nullable
        String databaseId) {
    enum Status {
        PREPARING,
        DEPLOYING,
        DEPLOYED,
        FAILED,
        DELETING,
        DELETED
    }
}
