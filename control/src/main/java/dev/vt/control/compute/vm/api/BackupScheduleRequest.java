package dev.vt.control.compute.vm.api;

import dev.vt.control.compute.vm.state.BackupSchedule;
import dev.vt.control.framework.http.Checks;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The field {@code backup} of a request that creates or updates a VM. An absent value stays unchanged.
 *
 * @param everySeconds 0 turns scheduled backups off
 */
record BackupScheduleRequest(
        @Nullable Long everySeconds, @Nullable Long keepLast) {
    /** Returns the schedule after this request; null for none. Throws if the request is invalid. */
    @Nullable
    BackupSchedule appliedTo(@Nullable BackupSchedule old) {
        long every = Objects.requireNonNullElse(everySeconds, old == null ? 0L : old.everySeconds());
        long keep = Objects.requireNonNullElse(
                keepLast, (long) (old == null ? BackupSchedule.DEFAULT_KEEP : old.keepLast()));
        new Checks()
                .that(
                        every == 0 || (every >= BackupSchedule.MIN_SECONDS && every <= BackupSchedule.MAX_SECONDS),
                        "/backup/every_seconds",
                        "must be between 1 minute and 30 days, or 0 for no scheduled backups")
                .between("/backup/keep_last", keep, 1, BackupSchedule.MAX_KEEP)
                .that(every != 0 || keepLast == null, "/backup/keep_last", "requires a backup interval")
                .done();
        return every == 0 ? null : new BackupSchedule((int) every, (int) keep);
    }
}
