package dev.vt.control.compute.vm.state;

import dev.vt.control.framework.json.Schema.Range;
import java.time.Duration;

/**
 * The schedule of a VM's backups.
 *
 * @param keepLast the number of successful scheduled backups to retain
 */
public record BackupSchedule(
        @Range(min = MIN_SECONDS, max = MAX_SECONDS) int everySeconds,
        @Range(min = 1, max = MAX_KEEP) int keepLast) {
    public static final int DEFAULT_KEEP = 14;

    public static final int MIN_SECONDS = 60;
    public static final int MAX_SECONDS = 30 * 24 * 3600;
    public static final int MAX_KEEP = 1000;

    public Duration every() {
        return Duration.ofSeconds(everySeconds);
    }
}
