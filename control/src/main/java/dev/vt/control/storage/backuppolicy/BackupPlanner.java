package dev.vt.control.storage.backuppolicy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides when a backup is due or repeated, which backups expire, and when a drill is due. Pure. */
public final class BackupPlanner {
    /** The delay before the first drill of a new subject, and after a failed drill. */
    private static final Duration DRILL_DELAY = Duration.ofDays(1);

    /** The backoff does not grow beyond this. */
    private static final Duration MAX_BACKOFF = Duration.ofHours(6);

    /** The time that a backup may take before it counts as missed. */
    private static final Duration ALLOWANCE = Duration.ofMinutes(1);

    /** The epoch is a Thursday. */
    private static final Duration FIRST_SUNDAY = Duration.ofDays(3);

    /**
     * A subject on a node.
     *
     * @param dueAt null if no backup can start
     * @param running whether a backup of it is running
     */
    public record Candidate(
            String id, String nodeId, @Nullable Instant dueAt, boolean running) {}

    /**
     * A backup that occupies space in a store.
     *
     * @param counted whether {@link BackupPolicy#keepLast} applies to it
     * @param retainUntil null if it does not expire by age
     * @param complete whether an existing subject could be restored from it alone
     */
    public record Stored(
            String backupId, boolean counted, @Nullable Instant retainUntil, boolean complete) {}

    private BackupPlanner() {}

    /**
     * Returns when the next scheduled backup is due; empty without a schedule, and while a backup is running. All times
     * that were missed result in one backup.
     *
     * @param attempts newest first
     * @param first when the first backup is due
     */
    public static Optional<Instant> dueAt(
            BackupKind kind, String subjectId, BackupPolicy policy, List<Attempt> attempts, Instant first) {
        if (!policy.hasSchedule() || isRunning(attempts)) {
            return Optional.empty();
        }
        if (attempts.isEmpty()) {
            return Optional.of(first);
        }
        Instant last = attempts.getFirst().at();
        Instant regular = nextAfter(kind, subjectId, policy, last);
        long failures = attempts.stream()
                .takeWhile(attempt -> attempt.status() == RunStatus.FAILED)
                .count();
        return Optional.of(failures == 0 ? regular : earlier(regular, last.plus(backoff(policy, failures))));
    }

    /**
     * Returns the first regular backup time after a given time. Without an hour in the policy, a VM's interval counts
     * from its previous backup, and other subjects have an offset from their id, which spreads them over the interval.
     */
    public static Instant nextAfter(BackupKind kind, String subjectId, BackupPolicy policy, Instant time) {
        Integer hour = policy.hourUtc();
        if (hour == null && kind == BackupKind.VM) {
            return time.plus(policy.every());
        }
        return hour == null
                ? next(policy.everySeconds(), subjectId.hashCode() * 0x9E3779B97F4A7C15L >>> 17, time)
                : nextAtHour(policy.everySeconds(), hour, time);
    }

    /** Returns the first time of a schedule after a given time. A weekly schedule runs on Sunday. */
    public static Instant nextAtHour(long everySeconds, int hourUtc, Instant time) {
        return next(everySeconds, FIRST_SUNDAY.plusHours(hourUtc).toSeconds(), time);
    }

    private static Instant next(long period, long offset, Instant time) {
        long elapsed = Math.floorMod(time.getEpochSecond() - offset, period);
        return Instant.ofEpochSecond(time.getEpochSecond() - elapsed + period);
    }

    private static Duration backoff(BackupPolicy policy, long failures) {
        long first = policy.retrySeconds();
        long doubled = first << Math.min(failures - 1, 16);
        return Duration.ofSeconds(Math.max(first, Math.min(doubled, MAX_BACKOFF.toSeconds())));
    }

    public static boolean isRunning(List<Attempt> attempts) {
        return attempts.stream().anyMatch(attempt -> attempt.status() == RunStatus.RUNNING);
    }

    /**
     * Returns the ids of the subjects to back up now, the longest overdue first.
     *
     * @param perNode the maximum number of concurrent backups on a node
     */
    public static List<String> toStart(List<Candidate> candidates, int perNode, Instant now) {
        Map<String, Integer> running = new HashMap<>();
        candidates.stream().filter(Candidate::running).forEach(each -> running.merge(each.nodeId(), 1, Integer::sum));
        List<Candidate> due = candidates.stream()
                .filter(each -> each.dueAt() != null && !each.dueAt().isAfter(now))
                .sorted(Comparator.comparing((Candidate each) -> Objects.requireNonNull(each.dueAt()))
                        .thenComparing(Candidate::id))
                .toList();
        List<String> started = new ArrayList<>();
        for (Candidate each : due) {
            if (running.merge(each.nodeId(), 1, Integer::sum) <= perNode) {
                started.add(each.id());
            }
        }
        return started;
    }

    /**
     * Returns the ids of the backups that are beyond the policy's count or past their retention date, oldest first.
     * Never includes the newest complete one.
     *
     * @param backups newest first
     */
    public static List<String> expired(BackupPolicy policy, List<Stored> backups, Instant now) {
        int keepLast = Objects.requireNonNullElse(policy.keepLast(), Integer.MAX_VALUE);
        Optional<Stored> newest = backups.stream().filter(Stored::complete).findFirst();
        List<String> expired = new ArrayList<>();
        int counted = 0;
        for (Stored backup : backups) {
            boolean surplus = backup.counted() && ++counted > keepLast;
            boolean old = backup.retainUntil() != null && !backup.retainUntil().isAfter(now);
            if ((surplus || old) && !newest.equals(Optional.of(backup))) {
                expired.add(backup.backupId());
            }
        }
        return expired.reversed();
    }

    /** Whether the schedule has missed two backups in a row. */
    public static boolean isOverdue(BackupSubject subject, Instant now) {
        Instant since = subject.newestRestorable().map(Attempt::at).orElse(subject.createdAt());
        return subject.policy().hasSchedule()
                && !subject.idle()
                && now.isAfter(
                        since.plus(subject.policy().every().multipliedBy(2)).plus(ALLOWANCE));
    }

    /** Returns when the next drill is due; empty if drills are off, one is running, or there is no backup to restore. */
    static Optional<Instant> drillDueAt(BackupSubject subject) {
        int days = subject.policy().drillEveryDays();
        if (days == 0 || subject.isDrilling() || subject.newestRestorable().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(subject.drills().stream()
                .findFirst()
                .map(last -> last.startedAt()
                        .plus(last.status() == RunStatus.SUCCEEDED ? Duration.ofDays(days) : DRILL_DELAY))
                .orElse(subject.createdAt().plus(DRILL_DELAY)));
    }

    /**
     * Returns a queue of due drills for each org, the longest overdue first. The subjects that belong to no org share
     * a queue. A drill needs space and bandwidth, so an org with a running drill has no queue.
     */
    static List<List<BackupSubject>> drillQueues(List<BackupSubject> subjects, Instant now) {
        Map<String, List<BackupSubject>> byOrg = subjects.stream()
                .collect(Collectors.groupingBy(
                        subject -> Objects.requireNonNullElse(subject.owner().orgId(), ""),
                        TreeMap::new,
                        Collectors.toList()));
        return byOrg.values().stream()
                .filter(ofOrg -> ofOrg.stream().noneMatch(BackupSubject::isDrilling))
                .map(ofOrg -> ofOrg.stream()
                        .filter(subject -> drillDueAt(subject)
                                .filter(at -> !at.isAfter(now))
                                .isPresent())
                        .sorted(Comparator.comparing((BackupSubject subject) ->
                                        drillDueAt(subject).orElseThrow())
                                .thenComparing(BackupSubject::id))
                        .toList())
                .filter(queue -> !queue.isEmpty())
                .toList();
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }
}
