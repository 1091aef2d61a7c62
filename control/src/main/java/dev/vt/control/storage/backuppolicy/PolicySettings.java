package dev.vt.control.storage.backuppolicy;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OneOf;
import dev.vt.control.framework.json.Schema.Range;
import org.jspecify.annotations.Nullable;

/** The parts of a {@link BackupPolicy} that a subject sets itself. Null selects the default. */
public record PolicySettings(
        @Doc("The interval between scheduled backups; 0 for none.") @Range(min = 0, max = 30 * DAY) @Nullable
        Integer everySeconds,

        @Doc("An hour at which a backup starts.") @Range(min = 0, max = 23) @Nullable
        Integer hourUtc,

        @Doc("The number of backups to retain.") @Range(min = 1, max = 1000) @Nullable
        Integer keepLast,

        @Doc("How long a backup is retained.") @Range(min = 1, max = 3650) @Nullable
        Integer keepDays,

        @Doc("The delay before a failed backup is repeated.") @Range(min = 60, max = DAY) @Nullable
        Integer retrySeconds,

        @Doc("The interval between restore drills; 0 for none.") @Range(min = 0, max = 365) @Nullable
        Integer drillEveryDays,

        @Doc("What the scheduled backups of a site contain.") @OneOf({"db", "files", "full"}) @Nullable
        String scope) {
    public static final PolicySettings NONE = new PolicySettings(null, null, null, null, null, null, null);

    static final int DAY = 24 * 3600;

    public PolicySettings withEvery(@Nullable Integer seconds) {
        return new PolicySettings(seconds, hourUtc, keepLast, keepDays, retrySeconds, drillEveryDays, scope);
    }

    public PolicySettings withKeepLast(@Nullable Integer count) {
        return new PolicySettings(everySeconds, hourUtc, count, keepDays, retrySeconds, drillEveryDays, scope);
    }
}
