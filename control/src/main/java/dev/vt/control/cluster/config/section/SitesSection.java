package dev.vt.control.cluster.config.section;

import dev.vt.control.cluster.config.section.Key.Unit;
import java.time.Duration;

/**
 * Jobs on site hosts.
 *
 * @param jobAttempts the maximum number of attempts per job
 * @param jobTimeout the timeout of one attempt
 * @param jobSilence the time without progress after which a job fails
 * @param jobLogs how long finished jobs and their logs are retained
 * @param freshBackup the maximum age of the backup required before a promotion
 * @param driftCheck the maximum age of the drift check required before a promotion
 * @param automaticRollback the age after which a release is no longer rolled back automatically
 * @param backups how long a site's backups are retained
 */
public record SitesSection(
        @Key(value = 3, min = 1, max = 4) int jobAttempts,

        @Key(value = 30, min = 1, max = 1440, unit = Unit.MINUTES)
        Duration jobTimeout,

        @Key(value = 5, min = 1, max = 1440, unit = Unit.MINUTES)
        Duration jobSilence,

        @Key(value = 14, min = 1, max = 365, unit = Unit.DAYS)
        Duration jobLogs,

        @Key(value = 60, min = 1, max = 10080, unit = Unit.MINUTES)
        Duration freshBackup,

        @Key(value = 15, min = 1, max = 1440, unit = Unit.MINUTES)
        Duration driftCheck,

        @Key(value = 30, max = 1440, unit = Unit.MINUTES) Duration automaticRollback,

        @Key(value = 30, min = 1, max = 3650, unit = Unit.DAYS)
        Duration backups) {}
