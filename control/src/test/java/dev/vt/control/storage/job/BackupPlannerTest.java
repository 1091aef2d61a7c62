package dev.vt.control.storage.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.storage.job.BackupPlanner.Attempt;
import dev.vt.control.storage.job.BackupPlanner.Candidate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupPlannerTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final Instant NOW = Instant.parse("2030-01-02T03:04:05Z");

    private static Candidate volume(String id, Attempt... attempts) {
        return new Candidate(id, "node_a", true, List.of(attempts));
    }

    private static Attempt attempt(String id, JobState state, Instant at) {
        return new Attempt(id, state, at, false);
    }

    private static List<String> due(Instant now, Candidate... volumes) {
        return BackupPlanner.due(List.of(volumes), DAY, 2, now);
    }

    @Test
    void aVolumeIsBackedUpOnceInItsPeriod() {
        Instant slot = BackupPlanner.slot("vol_1", DAY, NOW);
        assertThat(slot).isBeforeOrEqualTo(NOW).isAfter(NOW.minus(DAY));
        assertThat(due(NOW, volume("vol_1"))).containsExactly("vol_1");
        assertThat(due(NOW, volume("vol_1", attempt("bak_1", JobState.SUCCEEDED, slot.plusSeconds(1)))))
                .isEmpty();
        assertThat(due(NOW, volume("vol_1", attempt("bak_1", JobState.SUCCEEDED, slot.minusSeconds(1)))))
                .as("what was missed is made once")
                .containsExactly("vol_1");
    }

    private static BackupPlanner.Good good(String volume, String id, int daysAgo, boolean pruned) {
        return new BackupPlanner.Good("org_a", volume, id, NOW.minus(Duration.ofDays(daysAgo)), pruned);
    }

    private static BackupPlanner.Drill drill(String volume, JobState state, int daysAgo) {
        return new BackupPlanner.Drill("org_a", volume, state, NOW.minus(Duration.ofDays(daysAgo)));
    }

    private static List<String> drills(List<BackupPlanner.Good> backups, BackupPlanner.Drill... drills) {
        return BackupPlanner.drills(backups, List.of(drills), Duration.ofDays(30), NOW);
    }

    @Test
    void eachVolumesNewestBackupHasItsTurnInADrill() {
        List<BackupPlanner.Good> backups = List.of(
                good("vol_1", "bak_1", 3, false),
                good("vol_1", "bak_2", 2, false),
                good("vol_1", "bak_3", 1, true),
                good("vol_2", "bak_4", 4, false));
        assertThat(drills(backups)).containsExactly("bak_2");
        assertThat(drills(backups, drill("vol_1", JobState.SUCCEEDED, 31))).containsExactly("bak_4");
        assertThat(drills(backups, drill("vol_1", JobState.SUCCEEDED, 29))).isEmpty();
        assertThat(drills(backups, drill("vol_1", JobState.FAILED, 0))).isEmpty();
        assertThat(drills(backups, drill("vol_1", JobState.FAILED, 1))).containsExactly("bak_4");
        assertThat(drills(backups, drill("vol_1", JobState.RUNNING, 2))).isEmpty();
        assertThat(drills(List.of(good("vol_1", "bak_1", 0, false)))).isEmpty();
    }

    @Test
    void volumesAreSpreadOverThePeriod() {
        List<Long> offsets = new ArrayList<>();
        for (int i = 0; i < 240; i++) {
            offsets.add(Duration.between(BackupPlanner.slot("vol_" + i, DAY, NOW), NOW)
                    .toHours());
        }
        assertThat(offsets.stream().distinct().count()).isGreaterThan(20);
        assertThat(offsets).allMatch(hours -> hours >= 0 && hours < 24);
    }

    @Test
    void aFailureIsTriedOnceMoreAfterAWhile() {
        Instant slot = BackupPlanner.slot("vol_1", DAY, NOW);
        Instant later = slot.plus(Duration.ofHours(1));
        Attempt failed = attempt("bak_1", JobState.FAILED, slot.plusSeconds(60));
        assertThat(due(slot.plusSeconds(120), volume("vol_1", failed))).isEmpty();
        assertThat(due(later, volume("vol_1", failed))).containsExactly("vol_1");
        assertThat(due(later, volume("vol_1", attempt("bak_2", JobState.FAILED, slot.plusSeconds(900)), failed)))
                .isEmpty();
    }

    @Test
    void concurrentBackupsAreLimitedPerVolumeAndNode() {
        Candidate running = volume("vol_0", attempt("bak_0", JobState.RUNNING, NOW.minusSeconds(1)));
        assertThat(due(NOW, running)).isEmpty();
        assertThat(due(NOW, volume("vol_1"), volume("vol_2"), volume("vol_3"))).hasSize(2);
        assertThat(due(NOW, running, volume("vol_2"), volume("vol_3"))).hasSize(1);
        assertThat(due(NOW, new Candidate("vol_1", "node_b", false, List.of()))).isEmpty();
    }

    @Test
    void theLastOnesAreKeptAndTheNewestGoodOneAlways() {
        List<Attempt> attempts = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            attempts.add(attempt("bak_" + i, i == 4 ? JobState.FAILED : JobState.SUCCEEDED, NOW.plusSeconds(i)));
        }
        assertThat(BackupPlanner.prunable(attempts, 2)).containsExactly("bak_0", "bak_1");
        assertThat(BackupPlanner.prunable(attempts, 0)).doesNotContain("bak_3").hasSize(3);
        assertThat(BackupPlanner.prunable(List.of(new Attempt("bak_9", JobState.SUCCEEDED, NOW, true)), 1))
                .isEmpty();
    }
}
