package dev.vt.control.storage.backuppolicy;

import static dev.vt.control.storage.backuppolicy.RunStatus.FAILED;
import static dev.vt.control.storage.backuppolicy.RunStatus.RUNNING;
import static dev.vt.control.storage.backuppolicy.RunStatus.SUCCEEDED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.storage.backuppolicy.BackupPlanner.Candidate;
import dev.vt.control.storage.backuppolicy.BackupPlanner.Stored;
import dev.vt.eventlog.Owner;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class BackupPlannerTest {
    private static final Instant NOW = Instant.parse("2030-01-02T03:04:05Z");
    private static final BackupPolicy DAILY = new BackupPolicy(86_400, null, 2, null, 600, 30, null);

    private static Instant daysAgo(int days) {
        return NOW.minus(Duration.ofDays(days));
    }

    private static Attempt attempt(RunStatus status, Instant at) {
        return new Attempt("bak_" + at.getEpochSecond(), status, at, status == SUCCEEDED, "store_full");
    }

    private static Instant next(String volumeId, Instant after) {
        return BackupPlanner.nextAfter(BackupKind.VOLUME, volumeId, DAILY, after);
    }

    private static Optional<Instant> dueAt(BackupPolicy policy, List<Attempt> attempts) {
        return BackupPlanner.dueAt(BackupKind.VOLUME, "vol_1", policy, attempts, Instant.EPOCH);
    }

    private static Drill drill(RunStatus status, int daysAgo) {
        return new Drill("drl_1", "vol_1", "bak_1", "rst_1", status, daysAgo(daysAgo), null, "store_full", null);
    }

    private static BackupSubject subject(
            String id, int ageDays, BackupPolicy policy, List<Attempt> backups, Drill... drills) {
        return new BackupSubject(
                BackupKind.VOLUME,
                id,
                id,
                Owner.org("org_a"),
                daysAgo(ageDays),
                PolicySettings.NONE,
                policy,
                backups,
                List.of(drills),
                false,
                null);
    }

    private static BackupSubject backedUp(String id, int ageDays, Drill... drills) {
        return subject(id, ageDays, DAILY, List.of(attempt(SUCCEEDED, NOW)), drills);
    }

    private static List<String> drillQueue(BackupSubject... subjects) {
        return BackupPlanner.drillQueues(List.of(subjects), NOW).stream()
                .flatMap(List::stream)
                .map(BackupSubject::id)
                .toList();
    }

    private static String problem(BackupSubject subject, boolean hasStore) {
        BackupStatus.Finding problem = BackupStatus.of(subject, hasStore, NOW).problem();
        return problem == null ? "" : problem.code() + " " + problem.fix();
    }

    @Test
    void aBackupIsDueOncePerInterval() {
        Instant slot = next("vol_1", NOW);
        assertThat(slot).isAfter(NOW).isBeforeOrEqualTo(daysAgo(-1));
        assertThat(dueAt(DAILY, List.of())).contains(Instant.EPOCH);
        assertThat(dueAt(DAILY, List.of(attempt(SUCCEEDED, slot.minusSeconds(1)))))
                .contains(slot);
        assertThat(dueAt(DAILY, List.of(attempt(SUCCEEDED, slot)))).contains(slot.plus(DAILY.every()));
        assertThat(dueAt(DAILY, List.of(attempt(RUNNING, daysAgo(5))))).isEmpty();
        assertThat(dueAt(DAILY.with(PolicySettings.NONE.withEvery(0)), List.of()))
                .isEmpty();
    }

    @Test
    void volumesAreSpreadOverTheInterval() {
        List<Long> offsets = IntStream.range(0, 240)
                .mapToObj(i -> Duration.between(NOW, next("vol_" + i, NOW)).toHours())
                .toList();
        assertThat(offsets.stream().distinct().count()).isGreaterThan(20);
        assertThat(offsets).allMatch(hours -> hours >= 0 && hours <= 24);
    }

    @ParameterizedTest
    @EnumSource(BackupKind.class)
    void anHourFixesTheBackupTimesOfEveryKind(BackupKind kind) {
        BackupPolicy sixHourly = new BackupPolicy(6 * 3600, 2, null, null, 600, 30, null);
        assertThat(BackupPlanner.nextAfter(kind, "any_1", sixHourly, NOW)).isEqualTo("2030-01-02T08:00:00Z");
    }

    @ParameterizedTest
    @CsvSource({"1, 10", "2, 20", "3, 40", "7, 360", "100, 360"})
    void theRetryDelayDoublesUpToSixHours(int failures, int minutes) {
        Instant slot = next("vol_1", NOW);
        assertThat(dueAt(DAILY, Collections.nCopies(failures, attempt(FAILED, slot))))
                .contains(slot.plus(Duration.ofMinutes(minutes)));
    }

    @Test
    void aRetryIsNeverLaterThanTheNextRegularBackup() {
        Instant slot = next("vol_1", NOW);
        assertThat(dueAt(DAILY, List.of(attempt(FAILED, slot.minusSeconds(5))))).contains(slot);
    }

    @Test
    void concurrentBackupsAreLimitedPerNodeAndTheLongestOverdueStartsFirst() {
        Candidate running = new Candidate("vol_0", "node_a", null, true);
        Candidate late = new Candidate("vol_1", "node_a", NOW, false);
        Candidate later = new Candidate("vol_2", "node_a", daysAgo(1), false);
        Candidate elsewhere = new Candidate("vol_3", "node_b", NOW, false);
        Candidate early = new Candidate("vol_4", "node_b", daysAgo(-1), false);
        assertThat(BackupPlanner.toStart(List.of(late, later), 2, NOW)).containsExactly("vol_2", "vol_1");
        assertThat(BackupPlanner.toStart(List.of(running, late, later, elsewhere, early), 2, NOW))
                .containsExactly("vol_2", "vol_3");
    }

    @Test
    void backupsExpireByCountOrAgeExceptTheNewestCompleteOne() {
        List<Stored> backups = List.of(
                new Stored("partial", false, daysAgo(1), false),
                new Stored("newest", true, daysAgo(1), true),
                new Stored("manual", false, null, true),
                new Stored("second", true, daysAgo(-1), true),
                new Stored("third", true, daysAgo(-1), true),
                new Stored("old", false, NOW, true));
        assertThat(BackupPlanner.expired(DAILY, backups, NOW)).containsExactly("old", "third", "partial");
        BackupPolicy noCount = new BackupPolicy(0, null, null, null, 600, 30, null);
        assertThat(BackupPlanner.expired(noCount, backups, NOW)).containsExactly("old", "partial");
    }

    @Test
    void aDrillIsDueAfterADayThenAfterItsIntervalAndADayAfterAFailure() {
        assertThat(drillQueue(backedUp("vol_1", 0))).isEmpty();
        assertThat(drillQueue(backedUp("vol_1", 1))).containsExactly("vol_1");
        assertThat(drillQueue(backedUp("vol_1", 99, drill(SUCCEEDED, 29)))).isEmpty();
        assertThat(drillQueue(backedUp("vol_1", 99, drill(SUCCEEDED, 30)))).containsExactly("vol_1");
        assertThat(drillQueue(backedUp("vol_1", 99, drill(FAILED, 0)))).isEmpty();
        assertThat(drillQueue(backedUp("vol_1", 99, drill(FAILED, 1)))).containsExactly("vol_1");
        assertThat(drillQueue(subject("vol_1", 99, DAILY, List.of(attempt(FAILED, NOW)))))
                .isEmpty();
        BackupPolicy noDrills = new BackupPolicy(0, null, null, null, 600, 0, null);
        assertThat(drillQueue(subject("vol_1", 99, noDrills, List.of(attempt(SUCCEEDED, NOW)))))
                .isEmpty();
    }

    @Test
    void anOrgRunsOneDrillAtATimeAndTheLongestOverdueFirst() {
        assertThat(drillQueue(backedUp("vol_1", 2), backedUp("vol_2", 5))).containsExactly("vol_2", "vol_1");
        assertThat(drillQueue(backedUp("vol_1", 2), backedUp("vol_2", 5, drill(RUNNING, 2))))
                .isEmpty();
    }

    @Test
    void theStatusNamesTheMostSeriousProblemAndItsFix() {
        Attempt good = attempt(SUCCEEDED, daysAgo(1));
        assertThat(problem(backedUp("data", 9, drill(SUCCEEDED, 3)), true)).isEmpty();
        assertThat(problem(backedUp("data", 9, drill(FAILED, 3)), false)).startsWith("NO_STORE vt backups setup");
        assertThat(problem(subject("data", 9, DAILY, List.of(attempt(RUNNING, NOW), attempt(FAILED, NOW), good)), true))
                .isEqualTo("BACKUP_FAILED vt volumes backups create data --wait");
        assertThat(problem(subject("data", 9, DAILY, List.of(attempt(SUCCEEDED, daysAgo(3)))), true))
                .startsWith("BACKUP_OVERDUE");
        assertThat(problem(backedUp("data", 9, drill(FAILED, 0)), true))
                .isEqualTo("DRILL_FAILED vt volumes backups drill data --wait");
        assertThat(problem(backedUp("data", 9), true)).startsWith("DRILL_OVERDUE");
    }
}
