package dev.vt.control.cluster.config.section;

import dev.vt.control.cluster.config.section.Key.Unit;
import dev.vt.kernel.ByteSize;
import java.time.Duration;
import java.util.List;

/**
 * Backups of the control plane and of volumes.
 *
 * @param segmentEvery the maximum time before a change of the control plane is in the backup store
 * @param segmentSize the size of new events at which they are stored earlier
 * @param fullEvery the interval between full backups of the control plane
 * @param controlPlaneKeepLast the number of full backups of the control plane that the store retains, and of backup files that each server retains
 * @param stores the stores for backups, as {@code NAME=dir:/PATH} or {@code NAME=s3:URL/BUCKET[/PREFIX]
 *     ENV}; new backups go to the first
 * @param volumeEvery the interval between backups of a volume, unless its backup policy sets one
 * @param volumesAtOncePerNode the limit on concurrent volume backups per node, and separately on scheduled VM backups
 * @param volumeKeepLast the number of successful backups retained per volume, unless its backup policy sets one
 * @param drillEvery the interval between restore drills of each volume, VM and site environment, unless its backup policy sets one
 * @param vmMaxPause the longest time for which a backup pauses a running VM; a backup that needs more fails
 */
public record BackupSection(
        @Key(value = 60, min = 1, max = 3600, unit = Unit.SECONDS)
        Duration segmentEvery,

        @Key(value = 1L << 20, min = 65536, max = 64L << 20) ByteSize segmentSize,

        @Key(value = 24, min = 1, max = 720, unit = Unit.HOURS)
        Duration fullEvery,

        @Key(value = 7, min = 1, max = 100) int controlPlaneKeepLast,

        @Key(
                form =
                        "[a-z][a-z0-9-]{0,31}=(dir:/[A-Za-z0-9._/-]{1,255}"
                                + "|s3:https?://[A-Za-z0-9._:\\[\\]-]{1,255}/[a-z0-9][a-z0-9.-]{2,62}(/[A-Za-z0-9._/-]{1,255})?( env_[0-9a-z]{1,64})?)")
        List<String> stores,

        @Key(value = 24, min = 1, max = 720, unit = Unit.HOURS)
        Duration volumeEvery,

        @Key(value = 2, min = 1, max = 32) int volumesAtOncePerNode,

        @Key(value = 14, min = 1, max = 1000) int volumeKeepLast,

        @Key(value = 30, min = 1, max = 365, unit = Unit.DAYS)
        Duration drillEvery,

        @Key(value = 60, min = 1, max = 3600, unit = Unit.SECONDS)
        Duration vmMaxPause) {
    public BackupSection {
        stores = List.copyOf(stores);
    }
}
