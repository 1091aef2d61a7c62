package dev.vt.control.compute.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.manifest.CronSchedule;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchedulePlannerTest {
    @ParameterizedTest
    @CsvSource({
        "*/5 * * * *, 01T10:00:00, 01T10:04:59, , none",
        "*/5 * * * *, 01T10:00:00, 01T10:05:00, , 01T10:05:00 runs",
        "*/5 * * * *, 01T10:05:00, 01T10:05:30, , none",
        "*/5 * * * *, 01T10:00:00, 01T10:05:00, task_1, 01T10:05:00 overlap",
        "*/5 * * * *, 01T10:00:00, 09T12:31:00, , 09T12:30:00 runs",
        "0 3 * * *, 01T03:00:00, 02T03:59:00, , 02T03:00:00 runs",
        "0 3 * * *, 01T03:00:00, 05T09:00:00, , 05T03:00:00 missed"
    })
    void onlyTheLatestScheduledTimeIsDue(
            String cron, String after, String now, @Nullable String running, String expected) {
        String due = SchedulePlanner.due(CronSchedule.parse(cron), time(after), time(now), running)
                .map(run -> run.scheduledFor().toString().substring(8, 19) + " "
                        + (run.skipped() == null ? "runs" : run.skipped().reasonCode()))
                .orElse("none");

        assertThat(due).isEqualTo(expected);
    }

    private static Instant time(String dayAndTime) {
        return Instant.parse("2030-01-" + dayAndTime + "Z");
    }
}
