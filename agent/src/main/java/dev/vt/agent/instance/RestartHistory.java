package dev.vt.agent.instance;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.agent.boot.BootOutcome;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The restart counters and last failure of an instance on this node.
 *
 * @param restarts the number of boots after the first
 * @param retries the number of restarts counted against {@code max_retries}
 * @param exponent the exponent of the next backoff
 * @param ends the times of unrequested exits within the crash loop window, in milliseconds since the epoch, newest last
 * @param reason the reason code of the last exit; empty if there was none
 * @param nextAttemptMs when to boot again, in milliseconds since the epoch
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
record RestartHistory(
        int restarts,
        int retries,
        int exponent,
        List<Long> ends,
        String reason,
        String detail,
        @Nullable Integer exitCode,
        @Nullable Long nextAttemptMs) {
    static final RestartHistory NONE = new RestartHistory(0, 0, 0, List.of(), "", "", null, null);

    RestartHistory {
        ends = List.copyOf(ends);
    }

    RestartHistory ended(BootOutcome outcome) {
        return new RestartHistory(
                restarts,
                retries,
                exponent,
                ends,
                outcome.reason(),
                outcome.detail(),
                outcome.exitCode().orElse(null),
                nextAttemptMs);
    }

    RestartHistory withReason(String newReason, String newDetail) {
        return new RestartHistory(restarts, retries, exponent, ends, newReason, newDetail, exitCode, nextAttemptMs);
    }

    RestartHistory withRetries(int count) {
        return new RestartHistory(restarts, count, exponent, ends, reason, detail, exitCode, nextAttemptMs);
    }

    RestartHistory withEnds(List<Long> newEnds, int newExponent) {
        return new RestartHistory(restarts, retries, newExponent, newEnds, reason, detail, exitCode, nextAttemptMs);
    }

    RestartHistory withNextAttempt(Instant at) {
        return new RestartHistory(restarts, retries, exponent, ends, reason, detail, exitCode, at.toEpochMilli());
    }

    RestartHistory withNoAttempt() {
        return new RestartHistory(restarts, retries, exponent, ends, reason, detail, exitCode, null);
    }

    /** Counts a new boot. The last failure stays visible until the instance recovers. */
    RestartHistory restarted() {
        return new RestartHistory(restarts + 1, retries, exponent, ends, reason, detail, exitCode, null);
    }

    /** Clears the last failure because the instance is ready. */
    RestartHistory recovered() {
        return new RestartHistory(restarts, retries, exponent, ends, "", "", null, null);
    }

    /** Resets the backoff and retry count because the plan changed. */
    RestartHistory withBackoffReset() {
        return new RestartHistory(restarts, 0, 0, List.of(), reason, detail, exitCode, null);
    }

    @JsonIgnore
    Optional<Instant> nextAttempt() {
        return Optional.ofNullable(nextAttemptMs).map(Instant::ofEpochMilli);
    }
}
