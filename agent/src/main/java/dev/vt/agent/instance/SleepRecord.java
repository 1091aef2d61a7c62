package dev.vt.agent.instance;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.api.node.SleepStatus;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The persisted sleep state of an instance that has slept at least once.
 *
 * @param state {@code SLEEPING} includes the stop before a cold sleep, and {@code WAKING} the boot after it
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
record SleepRecord(SleepStatus.State state, long sinceMs, long wakes, SleepStatus.@Nullable Wake lastWake) {
    static final SleepRecord NEVER_SLEPT = new SleepRecord(SleepStatus.State.AWAKE, 0, 0, null);

    SleepRecord in(SleepStatus.State next, Instant now) {
        return new SleepRecord(next, now.toEpochMilli(), wakes, lastWake);
    }

    SleepRecord after(SleepStatus.Wake wake) {
        return new SleepRecord(state, sinceMs, wakes + 1, wake);
    }
}
