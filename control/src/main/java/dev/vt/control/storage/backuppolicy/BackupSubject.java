package dev.vt.control.storage.backuppolicy;

import dev.vt.eventlog.Owner;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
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
