package dev.vt.kernel;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The reason a request was refused: an expected outcome, passed as a value and rendered as RFC 9457 in HTTP responses.
 *
 * @param code the stable code that clients rely on
 * @param detail one sentence for the user; never contains a secret or a request body
 * @param hint a suggested next step, or null
 * @param details fields that depend on the code; values are JSON-compatible (String, Long, Integer, Boolean, List, Map)
 */
public record Problem(
        ErrorCode code, String detail, @Nullable String hint, Map<String, Object> details) {
    public Problem {
        details = Map.copyOf(details);
    }

    public static Problem of(ErrorCode code, String detail) {
        return new Problem(code, detail, null, Map.of());
    }

    public Problem withHint(String nextStep) {
        return new Problem(code, detail, nextStep, details);
    }

    public Problem withDetails(Map<String, Object> more) {
        return new Problem(code, detail, hint, more);
    }

    /** Whether the code is retryable and the details do not mark this cause as {@code permanent}. */
    public boolean retryable() {
        return code.retryable() && !details.containsKey("permanent");
    }

    /** Returns how long to wait before a retry: {@code retry_after_seconds} from the details, or one second. */
    public long retryAfterSeconds() {
        return details.get("retry_after_seconds") instanceof Number seconds ? seconds.longValue() : 1;
    }
}
