package dev.vt.control.postgres.database;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The times to which a database can be restored, and the backups that each needs. Pure.
 *
 * @param bases oldest first; never empty
 */
public record RestoreWindow(List<Database.BaseBackup> bases, Observation.Archived archived) {
    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSSSSS'+00'").withZone(ZoneOffset.UTC);

    public RestoreWindow {
        bases = List.copyOf(bases);
    }

    /** A base backup counts only once a stored commit follows it, because recovery cannot stop before the backup's end. */
    public static Optional<RestoreWindow> of(List<Database.BaseBackup> all, Observation.@Nullable Archived archived) {
        if (archived == null) {
            return Optional.empty();
        }
        List<Database.BaseBackup> usable = all.stream()
                .filter(base -> !base.consistentAt().isAfter(archived.lastCommitAt()))
                .toList();
        return usable.isEmpty() ? Optional.empty() : Optional.of(new RestoreWindow(usable, archived));
    }

    /** Returns the backups that the times since {@code start} need: the last one before it, and all later ones. */
    public static List<Database.BaseBackup> retained(List<Database.BaseBackup> all, Instant start) {
        long older =
                all.stream().filter(base -> base.storedAt().isBefore(start)).count();
        return all.subList((int) Math.max(0, older - 1), all.size());
    }

    public Instant from() {
        return bases.getFirst().consistentAt();
    }

    public Instant until() {
        return archived.until();
    }

    /** @param time within the window */
    public Database.BaseBackup baseFor(Instant time) {
        return bases.reversed().stream()
                .filter(base -> !base.consistentAt().isAfter(time))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Returns the PostgreSQL setting that stops recovery at a time within the window. Recovery to a time fails unless it finds a later commit, so
     * the restore point stands for all times since the last one.
     */
    public String targetFor(Instant time) {
        return time.isBefore(archived.lastCommitAt())
                ? "recovery_target_time=" + TIMESTAMP.format(time)
                : "recovery_target_name=" + archived.restorePoint();
    }

    /** Describes the window in whole seconds that lie within it. */
    public String describe() {
        return "from " + from().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS) + " to "
                + until().truncatedTo(ChronoUnit.SECONDS);
    }
}
