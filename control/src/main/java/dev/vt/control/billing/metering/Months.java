package dev.vt.control.billing.metering;

import dev.vt.control.framework.http.Checks;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/** Calendar months in UTC. */
public final class Months {
    public static final String PATTERN = "^2[0-9]{3}-(0[1-9]|1[0-2])$";

    private Months() {}

    public static YearMonth of(Instant time) {
        return YearMonth.from(time.atOffset(ZoneOffset.UTC));
    }

    public static Instant start(YearMonth month) {
        return month.atDay(1).atStartOfDay().toInstant(ZoneOffset.UTC);
    }

    /** Returns the start of the next month. */
    public static Instant end(YearMonth month) {
        return start(month.plusMonths(1));
    }

    public static void check(Checks checks, String path, @Nullable String month) {
        checks.that(month == null || month.matches(PATTERN), path, "must be a month, such as 2030-01");
    }
}
