package dev.vt.control.cluster.continuousbackup;

import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.store.LogSegments;
import dev.vt.kernel.Json;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the leader has stored. It is a side record, so that every server can report it, and no event, so that recording it causes no backup.
 *
 * @param lastEventId the newest event in the store; 0 if there is none
 * @param fullAt when the current chain started
 * @param storedAt when its newest piece was written
 * @param blobsQueued the number of blobs that remain to be uploaded
 * @param blobsUnavailable the number of blobs that neither the store nor any reachable server has
 * @param incompleteSince since when the leader has been failing or uploading blobs; null if neither
 */
record Progress(
        String store,
        long lastEventId,
        @Nullable Instant fullAt,
        @Nullable Instant storedAt,
        int segments,
        int blobsQueued,
        int blobsUnavailable,
        @Nullable Instant incompleteSince,
        @Nullable String error) {

    private static final String KEY = "progress";

    /** Returns what is known to be in this store. */
    static Progress read(StateReader state, String store) {
        return state.side(LogSegments.UNTRACKED_KIND, KEY)
                .map(record -> RecordJson.read(Json.parse(record.content()), Progress.class))
                .filter(progress -> progress.store().equals(store))
                .orElse(nothing(store));
    }

    static Progress nothing(String store) {
        return new Progress(store, 0, null, null, 0, 0, 0, null, null);
    }

    SideOperation put() {
        return new SideOperation.Put(LogSegments.UNTRACKED_KIND, KEY, Json.bytes(RecordJson.write(this)), null);
    }

    Progress failed(String why, Instant now) {
        return new Progress(
                store,
                lastEventId,
                fullAt,
                storedAt,
                segments,
                blobsQueued,
                blobsUnavailable,
                Objects.requireNonNullElse(incompleteSince, now),
                why);
    }
}
