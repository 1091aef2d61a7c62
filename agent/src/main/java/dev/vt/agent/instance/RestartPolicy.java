package dev.vt.agent.instance;

import dev.vt.agent.boot.BootOutcome;
import dev.vt.agent.boot.BootOutcome.Exited;
import dev.vt.agent.boot.BootOutcome.PlatformFailure;
import dev.vt.agent.boot.StartFailures;
import dev.vt.api.node.RunOnce;
import dev.vt.api.node.WorkloadSpec.Lifecycle;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Decides what happens after a boot ends. Pure, except for jitter.
 *
 * <p>The backoff is {@code backoff_s · 2ⁿ}, at most 300 s, ±20 %, and resets after ten minutes of readiness. Five exits
 * in ten minutes are a crash loop: the instance is marked as failed and retried every 300 s until the plan changes.
 */
final class RestartPolicy {
    static final Duration MAX_DELAY = Duration.ofMinutes(5);
    static final Duration CRASH_LOOP_WINDOW = Duration.ofMinutes(10);
    static final int CRASH_LOOP_ENDS = 5;
    static final Duration STEADY = Duration.ofMinutes(10);
    static final Duration SERVER_RETRY_DELAY = Duration.ofSeconds(5);

    private RestartPolicy() {}

    /** The action to take. */
    sealed interface Decision {
        RestartHistory history();

        /** The workload exited and its restart policy requires no restart. */
        record Complete(RestartHistory history) implements Decision {}

        /** Boot again at {@link RestartHistory#nextAttempt}. */
        record Retry(RestartHistory history) implements Decision {}

        /** Fail until the plan changes. Only a crash loop has a next attempt. */
        record Fail(RestartHistory history, String reason, String detail) implements Decision {}
    }

    /** @param readyFor how long the boot was continuously ready; zero if never */
    static Decision decide(
            Lifecycle lifecycle,
            RestartHistory before,
            BootOutcome outcome,
            Duration readyFor,
            Instant now,
            RandomGenerator random) {
        RestartHistory history = before.ended(outcome);
        if (outcome instanceof PlatformFailure failure && failure.isWait()) {
            return new Decision.Retry(history.withNextAttempt(now.plus(SERVER_RETRY_DELAY)));
        }
        if (lifecycle.restart().equals(RunOnce.POLICY)) {
            return new Decision.Complete(history.withNoAttempt());
        }
        if (!outcome.retryable()) {
            return new Decision.Fail(history.withNoAttempt(), outcome.reason(), outcome.detail());
        }
        if (outcome instanceof Exited exited) {
            if (lifecycle.restart().equals("never")
                    || (lifecycle.restart().equals("on-failure") && exited.isSuccess())) {
                return new Decision.Complete(history.withNoAttempt());
            }
            if (lifecycle.restart().equals("on-failure")) {
                history = history.withRetries(history.retries() + 1);
                if (history.retries() > lifecycle.maxRetries()) {
                    return new Decision.Fail(history.withNoAttempt(), outcome.reason(), outcome.detail());
                }
            }
        }
        boolean steady = readyFor.compareTo(STEADY) >= 0;
        int exponent = steady ? 0 : history.exponent();
        long since = now.minus(CRASH_LOOP_WINDOW).toEpochMilli();
        List<Long> ends = Stream.concat(
                        steady ? Stream.<Long>empty() : history.ends().stream().filter(end -> end > since),
                        Stream.of(now.toEpochMilli()))
                .toList();
        history = history.withEnds(ends, exponent + 1);
        if (ends.size() >= CRASH_LOOP_ENDS) {
            // A failed pull or boot leaves no output of the process, so its cause and fix must stay in the status.
            String detail = outcome.reason().equals("image_pull_failed")
                            || outcome.reason().equals(BootOutcome.CONVERSION_FAILED)
                            || outcome.reason().equals(StartFailures.REASON)
                    ? outcome.reason() + ": " + StartFailures.explain(outcome.reason(), outcome.detail())
                    : outcome.reason();
            return new Decision.Fail(history.withNextAttempt(now.plus(MAX_DELAY)), "crash_loop_backoff", detail);
        }
        return new Decision.Retry(history.withNextAttempt(now.plus(delay(lifecycle, exponent, random))));
    }

    /** Returns the backoff: at least 80 % of the base and at most 300 s plus 20 %. */
    static Duration delay(Lifecycle lifecycle, int exponent, RandomGenerator random) {
        long base = Math.max(1, lifecycle.backoffS()) * 1000L << Math.min(exponent, 20);
        long plain = Math.min(MAX_DELAY.toMillis(), base);
        return Duration.ofMillis(Math.round(plain * (0.8 + 0.4 * random.nextDouble())));
    }
}
