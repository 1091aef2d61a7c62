package dev.vt.control.storage.vmbackup;

import dev.vt.api.node.VmBackupJob;
import dev.vt.control.compute.vm.state.VmOperation;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.storage.backuppolicy.Attempt;
import dev.vt.control.storage.backuppolicy.BackupKind;
import dev.vt.control.storage.backuppolicy.BackupPlanner;
import dev.vt.control.storage.backuppolicy.BackupPolicy;
import dev.vt.control.storage.vmbackup.VmBackupEvent.Failed;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules that VMs add to {@link BackupPlanner}: when a backup is out of date or abandoned, and how deleted backups are purged. Pure. Each
 * {@code history} is the backups of one VM, including deleted ones, newest first.
 */
final class VmBackupPlanner {
    static final Duration TIMEOUT = Duration.ofHours(12);
    /** Leaves space in the batch for other events. */
    static final int MAX_PER_BATCH = 40;

    private static final int KEEP_FAILED = 3;
    /** Pruning a repository costs more than a small backup, so deleted backups are purged in groups. */
    private static final int PURGE_GROUP = 10;

    private static final Duration PURGE_WITHIN = Duration.ofHours(1);

    private VmBackupPlanner() {}

    /** Returns why a running backup can no longer succeed, whatever its node reports. */
    static Optional<Failed> superseded(VmBackup backup, BackupSource vm) {
        if (vm.status() == VmStatus.DELETING || vm.status() == VmStatus.DELETED) {
            return Optional.of(new Failed("vm_deleted", "the VM was deleted"));
        }
        if (vm.runEpoch() != backup.created().runEpoch()
                || !backup.created().nodeId().equals(vm.nodeId())
                || vm.operation() == VmOperation.Kind.RESTORE) {
            return Optional.of(new Failed("stale_run", "the VM was restarted, moved or restored meanwhile"));
        }
        if (!vm.hasDisksOf(backup)) {
            return Optional.of(new Failed("interrupted", "a disk was attached or detached meanwhile"));
        }
        return vm.operation() == VmOperation.Kind.MIGRATE
                ? Optional.of(new Failed("interrupted", "a migration of the VM took precedence"))
                : Optional.empty();
    }

    /** Returns why a running backup must be given up. */
    static Optional<Failed> abandoned(VmBackup backup, BackupSource vm, boolean nodeReachable, Instant now) {
        Optional<Failed> superseded = superseded(backup, vm);
        if (superseded.isPresent()) {
            return superseded;
        }
        if (!nodeReachable) {
            return Optional.of(new Failed("node_offline", "the VM's node went offline"));
        }
        return now.isAfter(backup.dataTime().plus(TIMEOUT))
                ? Optional.of(new Failed("timeout", "the node did not report a result before the deadline"))
                : Optional.empty();
    }

    /**
     * Returns when the next scheduled backup is due; empty while one is running.
     *
     * @param restoredAt when the VM's disks were last restored, which makes earlier backups out of date
     */
    static Optional<Instant> dueAt(
            String vmId, BackupPolicy policy, BackupSource vm, @Nullable Instant restoredAt, List<VmBackup> history) {
        List<VmBackup> relevant = history.stream()
                .filter(backup -> !backup.row().deleted() || backup.failure() != null)
                .toList();
        List<Attempt> attempts = relevant.stream().map(VmBackup::attempt).toList();
        Optional<Instant> planned = BackupPlanner.dueAt(BackupKind.VM, vmId, policy, attempts, Instant.EPOCH);
        if (planned.isEmpty() || relevant.isEmpty()) {
            return planned;
        }
        VmBackup last = relevant.getFirst();
        if (!vm.hasDisksOf(last) || (restoredAt != null && restoredAt.isAfter(last.dataTime()))) {
            return Optional.of(Instant.EPOCH);
        }
        if (last.failure() == null) {
            return planned;
        }
        // An early retry would copy all the data again, with the same result.
        if (last.failure().reasonCode().equals(VmBackupJob.PAUSE_LIMIT)) {
            return Optional.of(BackupPlanner.nextAfter(BackupKind.VM, vmId, policy, last.dataTime()));
        }
        return superseded(last, vm).isPresent() ? Optional.of(last.dataTime()) : planned;
    }

    /**
     * Returns the backups that retention deletes: scheduled ones that the policy no longer retains, and older failures. Manual backups
     * remain, and so do all successful ones while the VM has no schedule.
     */
    static List<VmBackup> expired(BackupPolicy policy, List<VmBackup> history, Instant now) {
        List<BackupPlanner.Stored> scheduled = history.stream()
                .filter(backup -> policy.hasSchedule()
                        && backup.isUsable()
                        && backup.created().trigger() == VmBackup.Trigger.SCHEDULE)
                .map(backup -> new BackupPlanner.Stored(backup.id(), true, policy.retainUntil(backup.dataTime()), true))
                .toList();
        Set<String> ids = Set.copyOf(BackupPlanner.expired(policy, scheduled, now));
        Stream<VmBackup> surplus = history.stream().filter(backup -> ids.contains(backup.id()));
        Stream<VmBackup> failed = history.stream()
                .filter(backup -> backup.failure() != null && !backup.row().deleted())
                .skip(KEEP_FAILED);
        return Stream.concat(surplus, failed).toList();
    }

    /** Returns the deleted backups that a new backup to this store should remove from it. */
    static VmBackupEvent.@Nullable Purge purge(String store, List<VmBackup> history, Instant now) {
        List<VmBackup> deleted = history.reversed().stream()
                .filter(backup ->
                        backup.row().deleted() && backup.created().store().equals(store))
                .toList();
        if (deleted.isEmpty()
                || (deleted.size() < PURGE_GROUP
                        && deleted.getFirst()
                                .row()
                                .updatedAt()
                                .plus(PURGE_WITHIN)
                                .isAfter(now))) {
            return null;
        }
        String repository = deleted.getFirst().created().repository();
        return new VmBackupEvent.Purge(
                repository,
                deleted.stream()
                        .filter(backup -> backup.created().repository().equals(repository))
                        .limit(MAX_PER_BATCH)
                        .map(VmBackup::id)
                        .toList());
    }

    /**
     * Returns the repository to which a new backup is added; empty if it needs a new one. That is also the case if
     * another node failed while it may have been pruning: its exclusive lock would block backups for half an hour, and
     * breaking the lock could corrupt them if that node is only cut off.
     */
    static Optional<String> repository(String store, String nodeId, List<VmBackup> history) {
        List<VmBackup> inStore = history.stream()
                .filter(backup -> backup.created().store().equals(store))
                .toList();
        if (inStore.isEmpty()) {
            return Optional.empty();
        }
        String repository = inStore.getFirst().created().repository();
        boolean mayBeLocked = inStore.stream()
                .takeWhile(backup -> backup.success() == null)
                .map(VmBackup::created)
                .anyMatch(failed -> !failed.nodeId().equals(nodeId)
                        && failed.purge() != null
                        && failed.purge().repository().equals(repository));
        return mayBeLocked ? Optional.empty() : Optional.of(repository);
    }
}
