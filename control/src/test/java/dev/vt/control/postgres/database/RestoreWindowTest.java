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
        return new Database.BaseBackup("base_" + second, 1, "", at(second), at(second));
    }

    private static Optional<RestoreWindow> window(long lastCommit, long until) {
        return RestoreWindow.of(BASES, new Observation.Archived("point", "", 1, at(lastCommit), at(until)));
    }

    @Test
    void aBaseBackupNeedsALaterStoredCommit() {
        assertThat(window(9, 40)).isEmpty();
        assertThat(window(25, 40).orElseThrow().baseFor(at(35))).isEqualTo(base(20));
        assertThat(window(31, 40).orElseThrow().baseFor(at(19))).isEqualTo(base(10));
    }

    @Test
    void aTimeWithoutALaterCommitIsRestoredByTheRestorePoint() {
        RestoreWindow window = window(25, 40).orElseThrow();

        assertThat(window.targetFor(at(24))).isEqualTo("recovery_target_time=1970-01-01 00:00:24.000000+00");
        assertThat(window.targetFor(at(25))).isEqualTo("recovery_target_name=point");
    }

    @Test
    void retentionKeepsTheBackupThatTheStartOfTheWindowNeeds() {
        assertThat(RestoreWindow.retained(BASES, at(5))).isEqualTo(BASES);
        assertThat(RestoreWindow.retained(BASES, at(25))).containsExactly(base(20), base(30));
        assertThat(RestoreWindow.retained(BASES, at(99))).containsExactly(base(30));
    }
}
