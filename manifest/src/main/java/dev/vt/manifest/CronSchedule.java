package dev.vt.manifest;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A five-field cron expression, or a shorthand such as {@code @daily}, in a time zone. Immutable. */
public final class CronSchedule {
    private static final CronParser PARSER = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));
    private static final Map<String, String> SHORTHANDS = Map.of(
            "@hourly", "0 * * * *",
            "@daily", "0 0 * * *",
            "@midnight", "0 0 * * *",
            "@weekly", "0 0 * * 0",
            "@monthly", "0 0 1 * *",
            "@yearly", "0 0 1 1 *",
            "@annually", "0 0 1 1 *");

    /** Longer than any change of the clocks. */
    private static final Duration CLOCK_CHANGE = Duration.ofHours(3);

    private final String expression;
    private final ExecutionTime times;
    private final boolean everyHour;
    private final ZoneId zone;

    private CronSchedule(String expression, ExecutionTime times, boolean everyHour, ZoneId zone) {
        this.expression = expression;
        this.times = times;
        this.everyHour = everyHour;
        this.zone = zone;
    }

    /**
     * Returns a schedule in UTC.
     *
     * @throws IllegalArgumentException with a message for the user, if the text is invalid or names no date that exists
     */
    public static CronSchedule parse(String expression) {
        String fields = SHORTHANDS.getOrDefault(expression.strip(), expression.strip());
        ExecutionTime times;
        Optional<ZonedDateTime> first;
        try {
            times = ExecutionTime.forCron(PARSER.parse(fields).validate());
            first = times.nextExecution(Instant.EPOCH.atZone(ZoneOffset.UTC));
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    "must be a cron expression of five fields (minute 0-59, hour 0-23, day 1-31, month 1-12, weekday 0-7)"
                            + " such as \"*/15 * * * *\", or @hourly, @daily, @weekly, @monthly or @yearly",
                    e);
        }
        if (first.isEmpty()) {
            throw new IllegalArgumentException("names a date that does not exist, so the process would never run");
        }
        return new CronSchedule(expression, times, fields.matches("\\S+\\s+\\*\\s.*"), ZoneId.of("UTC"));
    }

    public CronSchedule in(ZoneId other) {
        return new CronSchedule(expression, times, everyHour, other);
    }

    public ZoneId zone() {
        return zone;
    }

    /** Returns the expression as written in the manifest. */
    @JsonValue
    public String expression() {
        return expression;
    }

    /**
     * The first scheduled time that is later than the given one. When the clocks change, a time of day still runs once: later if it is skipped,
     * and the first time if it is repeated. A schedule for every hour keeps its interval.
     */
    public Instant next(Instant after) {
        if (everyHour || zone.getRules().isFixedOffset()) {
            return following(after.truncatedTo(ChronoUnit.MINUTES).atZone(zone)).toInstant();
        }
        // Local times are enumerated as if they were UTC, which has no gaps.
        ZonedDateTime local = LocalDateTime.ofInstant(after.minus(CLOCK_CHANGE), zone)
                .truncatedTo(ChronoUnit.MINUTES)
                .atZone(ZoneOffset.UTC);
        return Stream.iterate(following(local), this::following)
                .map(time -> time.toLocalDateTime().atZone(zone).toInstant())
                .filter(time -> time.isAfter(after))
                .findFirst()
                .orElseThrow();
    }

    private ZonedDateTime following(ZonedDateTime time) {
        return times.nextExecution(time)
                .orElseThrow(() -> new IllegalStateException("a validated schedule has no next run: " + expression));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof CronSchedule schedule
                && expression.equals(schedule.expression)
                && zone.equals(schedule.zone);
    }

    @Override
    public int hashCode() {
        return Objects.hash(expression, zone);
    }

    @Override
    public String toString() {
        return expression;
    }
}
