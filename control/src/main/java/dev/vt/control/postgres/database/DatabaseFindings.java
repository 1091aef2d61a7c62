package dev.vt.control.postgres.database;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the leader has found in the configuration of a database. It is a side record.
 *
 * @param pendingRestart the parameters whose new values need a restart
 * @param staleCollations the collations in use whose version differs from the image's, as SQL names
 * @param rejectedSetting why a parameter was reverted
 * @param rejectedImage why an upgrade was reverted
 */
public record DatabaseFindings(
        List<String> pendingRestart,
        List<String> staleCollations,
        @Nullable Rejection rejectedSetting,
        @Nullable Rejection rejectedImage) {
    public static final DatabaseFindings NONE = new DatabaseFindings(List.of(), List.of(), null, null);

    /** Stands for the collation of the database itself. */
    public static final String DEFAULT_COLLATION = "default";

    public record Rejection(String detail, Instant at) {}

    public DatabaseFindings {
        pendingRestart = List.copyOf(pendingRestart);
        staleCollations = List.copyOf(staleCollations);
    }

    public DatabaseFindings withRejectedImage(@Nullable Rejection rejection) {
        return new DatabaseFindings(pendingRestart, staleCollations, rejectedSetting, rejection);
    }
}
