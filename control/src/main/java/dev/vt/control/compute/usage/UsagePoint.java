package dev.vt.control.compute.usage;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.ALWAYS;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The averages over one step. A value that was not reported is null.
 *
 * @param time the start of the step
 * @param cpuMillis 1000 is one fully used core
 */
record UsagePoint(
        Instant time,
        @JsonInclude(ALWAYS) @Nullable Long cpuMillis,
        @JsonInclude(ALWAYS) @Nullable Long memoryBytes,
        @JsonInclude(ALWAYS) @Nullable Double requestsPerSecond) {
    boolean isEmpty() {
        return cpuMillis == null && memoryBytes == null && requestsPerSecond == null;
    }
}
