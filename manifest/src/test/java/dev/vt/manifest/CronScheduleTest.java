package dev.vt.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.time.ZoneId;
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

    /** The clocks go from 02:00 to 03:00 at 2026-03-29T01:00Z, and from 03:00 back to 02:00 at 2026-10-25T01:00Z. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            30 2 * * *   | 2026-01-10T00:00:00Z | 2026-01-10T01:30:00Z
            30 2 * * *   | 2026-07-10T00:00:00Z | 2026-07-10T00:30:00Z
            30 2 * * *   | 2026-03-29T01:10:00Z | 2026-03-29T01:30:00Z
            30 2 * * *   | 2026-03-29T01:30:00Z | 2026-03-30T00:30:00Z
            30 2 * * *   | 2026-10-24T12:00:00Z | 2026-10-25T00:30:00Z
            30 2 * * *   | 2026-10-25T00:30:00Z | 2026-10-26T01:30:00Z
            */30 * * * * | 2026-03-29T00:30:00Z | 2026-03-29T01:00:00Z
            */30 * * * * | 2026-10-25T00:30:00Z | 2026-10-25T01:00:00Z
            */30 * * * * | 2026-10-25T01:00:00Z | 2026-10-25T01:30:00Z
            @hourly      | 2026-10-25T00:00:00Z | 2026-10-25T01:00:00Z
            """)
    void aChangeOfTheClocksNeitherSkipsNorRepeatsARun(String expression, Instant after, Instant expected) {
        assertThat(CronSchedule.parse(expression).in(ZoneId.of("Europe/Berlin")).next(after))
                .isEqualTo(expected);
    }
}
