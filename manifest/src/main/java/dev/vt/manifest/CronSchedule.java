package dev.vt.manifest;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A five-field cron expression, or a shorthand such as {@code @daily}, evaluated in UTC. Immutable. */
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

    private final String expression;
    private final ExecutionTime times;

    private CronSchedule(String expression, ExecutionTime times) {
        this.expression = expression;
        this.times = times;
    }

    /** @throws IllegalArgumentException with a message for the user, if the text is invalid or names no date that exists */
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
        return new CronSchedule(expression, times);
    }

    /** Returns the expression as written in the manifest. */
    @JsonValue
    public String expression() {
        return expression;
    }

    /** The first scheduled time that is later than the given one. */
    public Instant next(Instant after) {
        return times.nextExecution(after.truncatedTo(ChronoUnit.MINUTES).atZone(ZoneOffset.UTC))
                .orElseThrow(() -> new IllegalStateException("a validated schedule has no next run: " + expression))
                .toInstant();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof CronSchedule schedule && expression.equals(schedule.expression);
    }

    @Override
    public int hashCode() {
        return expression.hashCode();
    }

    @Override
    public String toString() {
        return expression;
    }
}
