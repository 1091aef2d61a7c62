package dev.vt.control.storage.job;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Decides which volumes are due for a backup, which backups to prune, and which to restore in a drill. Pure. */
final class BackupPlanner {
    /** The delay before the single retry of a failed backup. */
    static final Duration RETRY_AFTER = Duration.ofMinutes(10);

    /**
     * A volume with backups enabled.
     *
     * @param nodeOnline whether its home node is reachable
     * @param attempts newest first
     */
    record Candidate(String volumeId, String nodeId, boolean nodeOnline, List<Attempt> attempts) {
        Candidate {
            attempts = List.copyOf(attempts);
        }
    }

    /**
     * One backup of a volume, in any state.
     *
     * @param pruned whether its data may have been deleted
     */
    record Attempt(String backupId, JobState state, Instant at, boolean pruned) {}

    /** The delay before a drill after an org's first backup, and after a failed drill. */
    static final Duration DRILL_AFTER = Duration.ofDays(1);

    /** A backup that succeeded. */
    record Good(String orgId, String volumeId, String backupId, Instant at, boolean pruned) {}

    /** A test restore, which proves that a backup can be restored and is then discarded. */
    record Drill(String orgId, String volumeId, JobState state, Instant at) {}

    private BackupPlanner() {}

    /**
     * Returns the backups to restore in a drill, one for each org that is due: the newest backup of the volume that has
     * gone longest without a drill.
     *
     * @param every the interval between successful drills of an org
     */
    static List<String> drills(List<Good> backups, List<Drill> drills, Duration every, Instant now) {
        Map<String, List<Good>> byOrg = new TreeMap<>();
        backups.forEach(backup ->
                byOrg.computeIfAbsent(backup.orgId(), org -> new ArrayList<>()).add(backup));
        Map<String, Instant> drilled = new HashMap<>();
        drills.forEach(drill -> drilled.merge(drill.volumeId(), drill.at(), (a, b) -> a.isAfter(b) ? a : b));
        List<String> out = new ArrayList<>();
        byOrg.forEach((org, good) -> {
            boolean old = good.stream()
                    .anyMatch(backup -> !backup.at().plus(DRILL_AFTER).isAfter(now));
            boolean rested = drills.stream()
                    .filter(drill -> drill.orgId().equals(org))
                    .allMatch(drill -> drill.state().ended()
                            && !drill.at()
                                    .plus(drill.state() == JobState.SUCCEEDED ? every : DRILL_AFTER)
                                    .isAfter(now));
            if (old && rested) {
                good.stream()
                        .filter(backup -> !backup.pruned())
                        .min(Comparator.comparing(
                                        (Good backup) -> drilled.getOrDefault(backup.volumeId(), Instant.EPOCH))
                                .thenComparing(Comparator.comparing(Good::at).reversed())
                                .thenComparing(Good::backupId))
                        .ifPresent(backup -> out.add(backup.backupId()));
            }
        });
        return out;
    }

    /**
     * Returns the ids of the volumes to back up now, the longest overdue first.
     *
     * @param every the interval between backups of a volume
     * @param perNode the maximum number of concurrent backups on a node
     */
    static List<String> due(List<Candidate> volumes, Duration every, int perNode, Instant now) {
        Map<String, Integer> running = new HashMap<>();
        record Due(Instant since, Candidate volume) {}
        List<Due> due = new ArrayList<>();
        for (Candidate volume : volumes) {
            boolean open = volume.attempts().stream()
                    .anyMatch(attempt -> !attempt.state().ended());
            if (open) {
                running.merge(volume.nodeId(), 1, Integer::sum);
            } else if (volume.nodeOnline() && wanted(volume, every, now)) {
                due.add(new Due(slot(volume.volumeId(), every, now), volume));
            }
        }
        due.sort(Comparator.comparing(Due::since)
                .thenComparing(each -> each.volume().volumeId()));
        List<String> out = new ArrayList<>();
        for (Due each : due) {
            int there = running.getOrDefault(each.volume().nodeId(), 0);
            if (there < perNode) {
                running.put(each.volume().nodeId(), there + 1);
                out.add(each.volume().volumeId());
            }
        }
        return out;
    }

    /**
     * Whether the current slot has no attempt, or one failure that is due for its retry. Missed slots result in one
     * backup.
     */
    private static boolean wanted(Candidate volume, Duration every, Instant now) {
        Instant slot = slot(volume.volumeId(), every, now);
        List<Attempt> since = volume.attempts().stream()
                .filter(attempt -> !attempt.at().isBefore(slot))
                .toList();
        return since.isEmpty()
                || (since.size() == 1
                        && since.getFirst().state() == JobState.FAILED
                        && !since.getFirst().at().plus(RETRY_AFTER).isAfter(now));
    }

    /**
     * Returns the start of the volume's current slot. The offset is derived from its id, which spreads backups over the
     * period.
     */
    static Instant slot(String volumeId, Duration every, Instant now) {
        long period = every.toSeconds();
        long offset = Math.floorMod(volumeId.hashCode() * 0x9E3779B97F4A7C15L >>> 17, period);
        long since = Math.floorMod(now.getEpochSecond() - offset, period);
        return Instant.ofEpochSecond(now.getEpochSecond() - since);
    }

    /**
     * Returns the successful backups beyond the retention count, oldest first. Never includes the newest successful
     * one.
     */
    static List<String> prunable(List<Attempt> attempts, int keepLast) {
        return attempts.stream()
                .filter(attempt -> attempt.state() == JobState.SUCCEEDED && !attempt.pruned())
                .sorted(Comparator.comparing(Attempt::at)
                        .thenComparing(Attempt::backupId)
                        .reversed())
                .skip(Math.max(1, keepLast))
                .map(Attempt::backupId)
                .toList()
                .reversed();
    }
}
