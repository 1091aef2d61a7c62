package dev.vt.control.postgres.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RestoreWindowTest {
    private static final List<Database.BaseBackup> BASES = List.of(base(10), base(20), base(30));

    private static Instant at(long second) {
        return Instant.ofEpochSecond(second);
    }

    private static Database.BaseBackup base(long second) {
        return new Database.BaseBackup("base_" + second, 1, "00000001", at(second), at(second));
    }

    private static Optional<RestoreWindow.Span> window(long lastCommit, long until) {
        return RestoreWindow.of(
                        BASES, List.of(new Observation.Archived("point", "00000001", 1, at(lastCommit), at(until))))
                .flatMap(window -> window.spanAt(at(until)));
    }

    @Test
    void aBaseBackupNeedsALaterStoredCommit() {
        assertThat(window(9, 40)).isEmpty();
        assertThat(window(25, 40).orElseThrow().baseFor(at(35))).isEqualTo(base(20));
        assertThat(window(31, 40).orElseThrow().baseFor(at(19))).isEqualTo(base(10));
    }

    @Test
    void aTimeWithoutALaterCommitIsRestoredByTheRestorePoint() {
        RestoreWindow.Span window = window(25, 40).orElseThrow();

        assertThat(window.targetFor(at(24))).isEqualTo("recovery_target_time=1970-01-01 00:00:24.000000+00");
        assertThat(window.targetFor(at(25))).isEqualTo("recovery_target_name=point");
    }

    @Test
    void retentionKeepsTheBackupThatTheStartOfTheWindowNeeds() {
        assertThat(RestoreWindow.retained(BASES, at(5))).isEqualTo(BASES);
        assertThat(RestoreWindow.retained(BASES, at(25))).containsExactly(base(20), base(30));
        assertThat(RestoreWindow.retained(BASES, at(99))).containsExactly(base(30));
    }

    @Test
    void aTimelineUsesTheBaseBackupsOfItsAncestorsThatTheStoreStillHas() {
        Observation.Archived old = new Observation.Archived("old", "00000001", 1, at(21), at(25));
        Observation.Archived promoted = new Observation.Archived("new", "00000003", 2, at(60), at(70));
        List<Observation.Archived> wal = List.of(old, promoted.withBases(true, List.of()));
        RestoreWindow window = RestoreWindow.of(BASES, wal).orElseThrow();
        assertThat(window.gaps()).isEmpty();
        assertThat(window.spanAt(at(25)).orElseThrow().archived()).isEqualTo(old);
        // The third may end after the timelines diverged.
        assertThat(window.spanAt(at(40)).orElseThrow().baseFor(at(40))).isEqualTo(base(20));
        assertThat(RestoreWindow.needsBase(BASES, wal)).isTrue();
        assertThat(RestoreWindow.needsBase(BASES.subList(0, 2), wal)).isFalse();

        List<Observation.Archived> damaged = List.of(old.withBases(false, List.of("base_10")));
        assertThat(RestoreWindow.of(BASES, damaged).orElseThrow().from()).isEqualTo(at(20));
    }

    @Test
    void aTimelineWithoutTheWalOfItsAncestorLeavesAGapUntilItsFirstBaseBackup() {
        List<Observation.Archived> wal = List.of(
                new Observation.Archived("old", "00000001", 1, at(20), at(25)),
                new Observation.Archived("new", "00000002", 2, at(60), at(70)));
        assertThat(RestoreWindow.of(List.of(base(10)), wal).orElseThrow().until())
                .isEqualTo(at(25));

        Database.BaseBackup promoted = new Database.BaseBackup("base_50", 1, "00000002", at(50), at(50));
        RestoreWindow window =
                RestoreWindow.of(List.of(base(10), promoted), wal).orElseThrow();
        assertThat(window.spanAt(at(25)).orElseThrow().targetFor(at(25))).endsWith("=old");
        assertThat(window.spanAt(at(26))).isEmpty();
        assertThat(window.spanAt(at(50)).orElseThrow().baseFor(at(50))).isEqualTo(promoted);
        assertThat(window.describe(at(26))).contains("except between 1970-01-01T00:00:25Z and 1970-01-01T00:00:51Z");
    }
}
