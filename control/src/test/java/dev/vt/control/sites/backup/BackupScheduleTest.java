package dev.vt.control.sites.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.sites.backup.BackupSchedule.Frequency;
import dev.vt.control.sites.env.EnvKind;
import dev.vt.control.storage.backuppolicy.Attempt;
import dev.vt.control.storage.backuppolicy.BackupKind;
import dev.vt.control.storage.backuppolicy.BackupPlanner;
import dev.vt.control.storage.backuppolicy.BackupPolicy;
import dev.vt.control.storage.backuppolicy.PolicySettings;
import dev.vt.control.storage.backuppolicy.RunStatus;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupScheduleTest {
    /** 6 January 2030 is a Sunday. */
    private static Instant january(String dayAndTime) {
        return Instant.parse("2030-01-" + dayAndTime + ":00Z");
    }

    private static BackupPolicy policy(BackupSchedule schedule) {
        return new BackupPolicy(0, null, null, 30, 3 * 3600, 30, null).with(schedule.with(PolicySettings.NONE));
    }

    @ParameterizedTest
    @CsvSource({
        "DAILY,  02T03:00, false, 03T02:59, false, 03T03:00",
        "DAILY,  02T03:00, false, 03T03:00, true,  04T03:00",
        "DAILY,  02T03:00, false, 09T01:00, true,  09T03:00",
        "DAILY,  02T03:00, true,  02T05:59, false, 03T03:00",
        "DAILY,  02T03:00, true,  02T06:00, true,  03T03:00",
        "HOURLY, 02T10:01, false, 02T10:59, false, 02T11:00",
        "HOURLY, 02T10:01, false, 02T11:00, true,  02T12:00",
        "WEEKLY, 01T12:00, false, 06T02:00, false, 06T03:00",
        "WEEKLY, 01T12:00, false, 07T00:00, true,  13T03:00"
    })
    void aBackupIsDueOnceAfterEachScheduledTime(
            Frequency frequency, String previous, boolean failed, String now, boolean due, String next) {
        BackupSchedule schedule = new BackupSchedule(frequency, 3, BackupScope.FULL, null);
        BackupPolicy policy = policy(schedule);
        Attempt last = new Attempt(
                "sbak_1", failed ? RunStatus.FAILED : RunStatus.SUCCEEDED, january(previous), !failed, null);
        Instant dueAt = BackupPlanner.dueAt(BackupKind.SITE, "senv_1", policy, List.of(last), Instant.MAX)
                .orElseThrow();
        assertThat(!dueAt.isAfter(january(now))).isEqualTo(due);
        assertThat(BackupPlanner.nextAfter(BackupKind.SITE, "senv_1", policy, january(now)))
                .isEqualTo(january(next));
    }

    @Test
    void onlyProductionIsBackedUpByDefault() {
        assertThat(BackupSchedule.defaultFor("senv_1", EnvKind.PRODUCTION).frequency())
                .isEqualTo(Frequency.DAILY);
        assertThat(policy(BackupSchedule.defaultFor("senv_1", EnvKind.STAGING)).hasSchedule())
                .isFalse();
    }
}
