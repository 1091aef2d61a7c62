package dev.vt.control.storage.backuppolicy;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.cluster.backupstore.MissingBackups;
import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.eventlog.Owner;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BackupSubjectTest {
    private static final Instant NOW = Instant.parse("2030-01-02T03:00:00Z");

    @ParameterizedTest
    @EnumSource(names = {"VOLUME", "VM", "SITE"})
    void aLostBackupIsNotClaimedAndAnotherIsDueEvenForAStoppedVm(BackupKind kind) {
        BackupPolicy daily =
                BackupPolicy.defaults(ClusterConfig.DEFAULT.backup()).with(PolicySettings.NONE.withEvery(86_400));
        Attempt lost = new Attempt("bak_1", RunStatus.SUCCEEDED, NOW.minusSeconds(60), true, null);
        BackupSubject subject = new BackupSubject(
                kind,
                "id",
                "name",
                Owner.NONE,
                NOW,
                PolicySettings.NONE,
                daily,
                List.of(lost),
                List.of(),
                kind == BackupKind.VM,
                null);

        BackupStatus status = BackupStatus.of(
                subject.without(_ -> new MissingBackups.Content(List.of(), List.of("bak_1"), NOW)), true, NOW);

        assertThat(status.lastBackup()).isNull();
        assertThat(status.nextBackupAt()).isEqualTo(NOW);
        assertThat(requireNonNull(status.problem()).message()).endsWith("missing from the store");
    }
}
