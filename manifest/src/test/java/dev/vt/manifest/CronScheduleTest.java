package dev.vt.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CronScheduleTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            * * * * *        | 2026-03-01T10:00:00Z     | 2026-03-01T10:01:00Z
            * * * * *        | 2026-03-01T10:00:59.999Z | 2026-03-01T10:01:00Z
            */15 * * * *     | 2026-03-01T10:50:10Z     | 2026-03-01T11:00:00Z
            @daily           | 2026-12-31T00:00:00Z     | 2027-01-01T00:00:00Z
            @weekly          | 2026-03-02T00:00:00Z     | 2026-03-08T00:00:00Z
            30 4 * * 7       | 2026-03-02T00:00:00Z     | 2026-03-08T04:30:00Z
            0 9 * * mon-fri  | 2026-03-06T09:00:00Z     | 2026-03-09T09:00:00Z
            0 0 29 2 *       | 2026-03-01T00:00:00Z     | 2028-02-29T00:00:00Z
            0 0 31 * *       | 2026-03-31T00:00:00Z     | 2026-05-31T00:00:00Z
            0 0 20 * 1       | 2026-03-16T00:00:00Z     | 2026-03-20T00:00:00Z
            0 0 20 * 1       | 2026-03-20T00:00:00Z     | 2026-03-23T00:00:00Z
            """)
    void nextRunIsAsInCron(String expression, Instant after, Instant expected) {
        assertThat(CronSchedule.parse(expression).next(after)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "daily", "@reboot", "* * * *", "0 * * * * *", "60 * * * *", "*/0 * * * *", "0 0 30 2 *"})
    void invalidExpressionsAreRefused(String expression) {
        assertThatIllegalArgumentException().isThrownBy(() -> CronSchedule.parse(expression));
    }
}
