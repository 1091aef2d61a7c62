package dev.vt.control.storage.backuppolicy;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How well a volume, VM or site environment is protected: one row of the overview. */
@Ref("BackupStatus")
public record BackupStatus(
        BackupKind kind,
        String id,
        String name,
        @Doc("Absent for a VM.") @Nullable String orgId,
        BackupPolicy policy,

        @Doc("The newest backup that can be restored.") @Nullable
        LastBackup lastBackup,

        @Doc("Absent without a schedule, while a backup is running, and while there is nothing new to back up.")
        @Nullable
        Instant nextBackupAt,

        @Nullable Drill lastDrill,
        @Doc("The most serious problem, if any.") @Nullable Finding problem) {
    /** A drill may wait this long for the other drills of its org. */
    private static final Duration DRILL_ALLOWANCE = Duration.ofDays(2);

    public record LastBackup(String id, Instant startedAt) {}

    /** Ordered from the most serious. */
    public enum Code {
        NO_STORE,
        BACKUP_FAILED,
        BACKUP_OVERDUE,
        DRILL_FAILED,
        DRILL_OVERDUE,
        STORED_ON_SERVER
    }

    public record Finding(
            Code code,
            String message,
            @Doc("A command line.") String fix) {}

    /** @param hasStore whether the cluster has a backup store */
    static BackupStatus of(BackupSubject subject, boolean hasStore, Instant now) {
        boolean possible = hasStore || subject.kind() == BackupKind.SITE;
        Instant due = possible ? subject.dueAt() : null;
        return new BackupStatus(
                subject.kind(),
                subject.id(),
                subject.name(),
                subject.owner().orgId(),
                subject.policy(),
                subject.newestRestorable()
                        .map(backup -> new LastBackup(backup.backupId(), backup.at()))
                        .orElse(null),
                due != null && due.isBefore(now) ? now : due,
                subject.drills().stream().findFirst().orElse(null),
                Stream.of(storeProblem(subject, hasStore), backupProblem(subject, now), drillProblem(subject, now))
                        .flatMap(Optional::stream)
                        .min(Comparator.comparing(Finding::code))
                        .orElse(null));
    }

    private static Optional<Finding> storeProblem(BackupSubject subject, boolean hasStore) {
        if (hasStore || !subject.policy().hasSchedule()) {
            return Optional.empty();
        }
        String fix = "vt backups setup s3:https://HOST/BUCKET";
        return Optional.of(
                subject.kind() == BackupKind.SITE
                        ? new Finding(
                                Code.STORED_ON_SERVER,
                                "the cluster has no backup store, so backups are lost with the server's disk",
                                fix)
                        : new Finding(Code.NO_STORE, "the cluster has no backup store, so no backups are taken", fix));
    }

    private static Optional<Finding> backupProblem(BackupSubject subject, Instant now) {
        String fix = subject.kind().command("create", subject.name()) + " --wait";
        Optional<Attempt> failed = subject.backups().stream()
                .filter(backup -> backup.status() != RunStatus.RUNNING)
                .findFirst()
                .filter(backup -> backup.status() == RunStatus.FAILED);
        if (failed.isPresent()) {
            return Optional.of(new Finding(
                    Code.BACKUP_FAILED,
                    "the last backup failed: " + failed.get().failure(),
                    fix));
        }
        return BackupPlanner.isOverdue(subject, now)
                ? Optional.of(new Finding(Code.BACKUP_OVERDUE, "two scheduled backups in a row were missed", fix))
                : Optional.empty();
    }

    private static Optional<Finding> drillProblem(BackupSubject subject, Instant now) {
        String fix = subject.kind().command("drill", subject.name()) + " --wait";
        return subject.failedDrill()
                .map(drill -> new Finding(
                        Code.DRILL_FAILED,
                        "the last restore drill failed: " + drill.reasonCode()
                                + (drill.detail() == null ? "" : ": " + drill.detail()),
                        fix))
                .or(() -> BackupPlanner.drillDueAt(subject)
                        .filter(due -> now.isAfter(due.plus(DRILL_ALLOWANCE)))
                        .map(due ->
                                new Finding(Code.DRILL_OVERDUE, "a restore drill is due but has not started", fix)));
    }
}
