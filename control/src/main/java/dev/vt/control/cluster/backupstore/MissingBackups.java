package dev.vt.control.cluster.backupstore;

import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.store.LogSegments;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What the leader has found missing from the backup stores. These are observations in side records, not deletions, because the content returns
 * when a file system is mounted again. Thread-safe.
 */
public record MissingBackups(StateReader state) {
    private static final String LAST_LOSS = "last-loss";
    private static final String SUBJECT = "content/";

    /** A record expires unless it is renewed, so that none outlives its subject. */
    private static final Duration LIFETIME = Duration.ofDays(60);

    /** The most recent loss in any store. */
    public record Loss(String store, Instant noticedAt) {}

    /**
     * The findings about one volume, VM or site environment.
     *
     * @param seen the locations of its repositories that a server has found to exist
     * @param missing ids of backups
     * @param unprotectedSince since when its newest backup is known to be missing; null if it is not
     */
    public record Content(
            List<String> seen,
            List<String> missing,
            @Nullable Instant unprotectedSince) {
        public static final Content UNKNOWN = new Content(List.of(), List.of(), null);
    }

    public Optional<Loss> lastLoss() {
        return read(LAST_LOSS, Loss.class);
    }

    public Content of(String subjectId) {
        return read(SUBJECT + subjectId, Content.class).orElse(Content.UNKNOWN);
    }

    /** Returns a lookup of missing backups by subject, which reads nothing unless there has been a loss. */
    public Function<String, Content> lookup() {
        return lastLoss().isPresent() ? this::of : _ -> Content.UNKNOWN;
    }

    public void recordLoss(Draft draft, String store) {
        put(draft, LAST_LOSS, new Loss(store, draft.now()));
    }

    /** @param losingStore null unless this is a new loss */
    public void record(Draft draft, String subjectId, Content content, @Nullable String losingStore) {
        put(draft, SUBJECT + subjectId, content);
        if (losingStore != null) {
            recordLoss(draft, losingStore);
        } else if (!content.missing().isEmpty()) {
            lastLoss().ifPresent(loss -> put(draft, LAST_LOSS, loss));
        }
    }

    private void put(Draft draft, String key, Record value) {
        byte[] bytes = Json.bytes(RecordJson.write(value));
        boolean current = state.side(LogSegments.UNTRACKED_KIND, key)
                .filter(old -> Arrays.equals(old.content(), bytes))
                .filter(old -> !old.isExpiredAt(draft.now().plus(LIFETIME.dividedBy(2))))
                .isPresent();
        if (!current) {
            draft.side(new SideOperation.Put(
                    LogSegments.UNTRACKED_KIND, key, bytes, draft.now().plus(LIFETIME)));
        }
    }

    private <T extends Record> Optional<T> read(String key, Class<T> type) {
        return state.side(LogSegments.UNTRACKED_KIND, key)
                .map(found -> RecordJson.read(Json.parse(found.content()), type));
    }
}
