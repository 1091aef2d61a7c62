package dev.vt.control.compute.vm;

import dev.vt.control.cluster.membership.ClusterCondition;
import dev.vt.control.compute.vm.state.BackupSchedule;
import dev.vt.control.compute.vm.state.RestorePoint;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How well backups protect a VM: the field {@code backup} of its API representation.
 *
 * @param everySeconds null if the VM is backed up only on request
 * @param overdue whether the schedule has missed two backups in a row
 * @param lastFailure null if a later backup has succeeded
 */
public record VmProtection(
        @Nullable Integer everySeconds,
        @Nullable Integer keepLast,
        @Nullable Latest latest,
        boolean overdue,
        VmBackupLookup.@Nullable Failure lastFailure) {
    /** The time that a backup may take before it counts as missed. */
    private static final Duration ALLOWANCE = Duration.ofMinutes(1);

    /** The backup with the newest data. */
    public record Latest(String backupId, Instant dataTime) {}

    static VmProtection of(
            Vm vm, @Nullable RestorePoint point, VmBackupLookup.@Nullable Failure lastFailure, Instant now) {
        BackupSchedule schedule = vm.backupSchedule();
        Instant since = point == null ? vm.row().updatedAt() : point.dataTime();
        boolean overdue = schedule != null
                && vm.diskExists()
                && (point == null || vm.mayHaveChangedSince(since))
                && now.isAfter(since.plus(schedule.every().multipliedBy(2)).plus(ALLOWANCE));
        return new VmProtection(
                schedule == null ? null : schedule.everySeconds(),
                schedule == null ? null : schedule.keepLast(),
                point == null ? null : new Latest(point.backupId(), point.dataTime()),
                overdue,
                lastFailure);
    }

    /** Returns the condition of a VM whose backups are overdue. */
    public Optional<ClusterCondition> condition(String vmId, String name) {
        if (!overdue) {
            return Optional.empty();
        }
        String detail = "VM " + name
                + (latest == null ? " has no backup yet" : " has no backup newer than " + latest.dataTime())
                + (lastFailure == null ? "" : "; the last attempt failed with " + lastFailure.reasonCode())
                + "; see vt vms backups list " + name;
        return Optional.of(new ClusterCondition("vm_backup_overdue", detail, vmId));
    }
}
