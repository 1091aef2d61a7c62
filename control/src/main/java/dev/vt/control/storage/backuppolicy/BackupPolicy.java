package dev.vt.control.storage.backuppolicy;

import dev.vt.control.cluster.config.section.BackupSection;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The active backup policy of a subject: its own settings, and the defaults for the rest. */
@Ref("BackupPolicy")
public record BackupPolicy(
        @Doc("The interval between scheduled backups; 0 if there are none.")
        int everySeconds,

        @Doc("An hour at which a backup starts. Weekly backups start on Sunday.") @Nullable
        Integer hourUtc,

        @Doc("The number of backups to retain; absent for no limit.") @Nullable
        Integer keepLast,

        @Doc("How long a backup is retained; absent for no limit.") @Nullable
        Integer keepDays,

        @Doc("The delay before a failed backup is repeated. It doubles with each further failure.")
        int retrySeconds,

        @Doc("The interval between restore drills; 0 if there are none.")
        int drillEveryDays,

        @Doc("What the scheduled backups of a site contain.") @Nullable
        String scope) {
    /** Returns a policy without scheduled backups and without limits on retention. */
    public static BackupPolicy defaults(BackupSection config) {
        return new BackupPolicy(
                0, null, null, null, 600, (int) config.drillEvery().toDays(), null);
    }

    /** Returns this policy with the settings that are not null. */
    public BackupPolicy with(PolicySettings own) {
        return new BackupPolicy(
                Objects.requireNonNullElse(own.everySeconds(), everySeconds),
                own.hourUtc() == null ? hourUtc : own.hourUtc(),
                own.keepLast() == null ? keepLast : own.keepLast(),
                own.keepDays() == null ? keepDays : own.keepDays(),
                Objects.requireNonNullElse(own.retrySeconds(), retrySeconds),
                Objects.requireNonNullElse(own.drillEveryDays(), drillEveryDays),
                own.scope() == null ? scope : own.scope());
    }

    public boolean hasSchedule() {
        return everySeconds > 0;
    }

    public Duration every() {
        return Duration.ofSeconds(everySeconds);
    }

    /** Returns when a backup that was taken at this time expires by age; null if it does not. */
    public @Nullable Instant retainUntil(Instant takenAt) {
        return keepDays == null ? null : takenAt.plus(Duration.ofDays(keepDays));
    }
}
