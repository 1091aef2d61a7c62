package dev.vt.control.storage.job;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Pure: which volumes are to be backed up now, which backups are to go, and which to be restored for a drill (ST16 to ST18). */
final class BackupPlanner {
    /** Between a failed attempt and the only other one. */
    static final Duration RETRY_AFTER = Duration.ofMinutes(10);

    /**
     * @param nodeOnline its home can be asked
     * @param attempts newest first
     */
    record Candidate(String volumeId, String nodeId, boolean nodeOnline, List<Attempt> attempts) {
        Candidate {
            attempts = List.copyOf(attempts);
        }
    }

    /** @param pruned its bytes may be gone */
    record Attempt(String backupId, JobState state, Instant at, boolean pruned) {}

    /** After an org's first backup, and after a drill that failed. */
    static final Duration DRILL_AFTER = Duration.ofDays(1);

    /** A backup that succeeded. */
    record Good(String orgId, String volumeId, String backupId, Instant at, boolean pruned) {}

    /** A restore that only shows that it can be done. */
    record Drill(String orgId, String volumeId, JobState state, Instant at) {}

    private BackupPlanner() {}

    /**
     * Backups to be restored for a drill, one for each org whose turn it is: the newest of the volume whose last drill is longest ago (ST18).
     *
     * @param every one good drill of each org in this time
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
     * Volume ids, the longest overdue first.
     *
     * @param every one backup of each volume in this time
     * @param perNode at once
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

    /** Nothing since its time came, or one failure that is worth another try. What was missed is made once. */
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

    /** The newest time not after now that is the volume's: its id spreads them over the period. */
    static Instant slot(String volumeId, Duration every, Instant now) {
        long period = every.toSeconds();
        long offset = Math.floorMod(volumeId.hashCode() * 0x9E3779B97F4A7C15L >>> 17, period);
        long since = Math.floorMod(now.getEpochSecond() - offset, period);
        return Instant.ofEpochSecond(now.getEpochSecond() - since);
    }

    /** Good ones beyond those to keep, oldest first; never the newest good one. */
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
