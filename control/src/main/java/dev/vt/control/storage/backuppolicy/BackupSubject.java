package dev.vt.control.storage.backuppolicy;

import dev.vt.control.cluster.backupstore.MissingBackups;
import dev.vt.eventlog.Owner;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A volume, VM or site environment, with the facts that the backup policy needs.
 *
 * @param name as the command line accepts it
 * @param backups its recent backups, newest first
 * @param drills its recent drills, newest first
 * @param idle whether it has no data yet, or is known not to have changed since its last backup
 * @param dueAt when its next scheduled backup is due; null if it has no schedule, is idle, or is being backed up
 */
public record BackupSubject(
        BackupKind kind,
        String id,
        String name,
        Owner owner,
        Instant createdAt,
        PolicySettings settings,
        BackupPolicy policy,
        List<Attempt> backups,
        List<Drill> drills,
        boolean idle,
        @Nullable Instant dueAt) {
    public BackupSubject {
        backups = List.copyOf(backups);
        drills = List.copyOf(drills);
    }

    /**
     * Counts the backups that their store has lost as failed. The loss makes one backup due immediately. Later ones follow the schedule, because
     * retention would otherwise delete good backups while only this server cannot see them.
     */
    public BackupSubject without(Function<String, MissingBackups.Content> findings) {
        MissingBackups.Content found = findings.apply(id);
        if (found.missing().isEmpty()) {
            return this;
        }
        List<Attempt> actual = backups.stream()
                .map(backup -> found.missing().contains(backup.backupId())
                        ? new Attempt(backup.backupId(), RunStatus.FAILED, backup.at(), false, "missing from the store")
                        : backup)
                .toList();
        Instant since = found.unprotectedSince();
        // Only a VM is idle because of a backup.
        if (since == null || (idle && kind != BackupKind.VM)) {
            return new BackupSubject(kind, id, name, owner, createdAt, settings, policy, actual, drills, idle, dueAt);
        }
        List<Attempt> later = backups.stream()
                .filter(backup ->
                        backup.status() == RunStatus.RUNNING || !backup.at().isBefore(since))
                .toList();
        Instant due = BackupPlanner.dueAt(kind, id, policy, later, since).orElse(null);
        return new BackupSubject(kind, id, name, owner, createdAt, settings, policy, actual, drills, false, due);
    }

    public Optional<Attempt> newestRestorable() {
        return backups.stream().filter(Attempt::restorable).findFirst();
    }

    /** Returns the last drill that has ended, if it failed. */
    Optional<Drill> failedDrill() {
        return drills.stream()
                .filter(drill -> drill.status() != RunStatus.RUNNING)
                .findFirst()
                .filter(drill -> drill.status() == RunStatus.FAILED);
    }

    boolean isDrilling() {
        return drills.stream().anyMatch(drill -> drill.status() == RunStatus.RUNNING);
    }
}
