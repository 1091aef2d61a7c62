package dev.vt.control.cluster.config.section;

import dev.vt.control.cluster.config.section.Key.Unit;
import java.time.Duration;

/**
 * Volumes and storage pools.
 *
 * @param poolWarnPercent the percentage of free space below which a pool reports a warning
 * @param poolLowPercent the percentage of free space below which a pool accepts no new volumes
 * @param poolOvercommitPercent the limit on the total size of a pool's volumes, as a percentage of its capacity
 * @param undeleteWithin how long the data of a deleted volume is retained
 * @param snapshotsPerVolume the limit on user snapshots per volume
 * @param snapshotLife the lifetime of a snapshot that is not marked to be kept
 * @param backupSnapshotLife the lifetime of a snapshot taken for a backup
 */
public record StorageSection(
        @Key(value = 20, min = 1, max = 90) int poolWarnPercent,

        @Key(value = 10, min = 1, max = 90) int poolLowPercent,

        @Key(value = 100, min = 10, max = 1000) int poolOvercommitPercent,

        @Key(value = 72, max = 8760, unit = Unit.HOURS) Duration undeleteWithin,

        @Key(value = 3, max = 100) int snapshotsPerVolume,

        @Key(value = 7, min = 1, max = 365, unit = Unit.DAYS)
        Duration snapshotLife,

        @Key(value = 24, min = 1, max = 720, unit = Unit.HOURS)
        Duration backupSnapshotLife) {}
