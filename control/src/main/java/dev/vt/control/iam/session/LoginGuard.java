package dev.vt.control.iam.session;

import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Throttles password and code guessing. After five failures in 15 minutes for one account and IP address, it imposes
 * delays that double from 15 seconds to 15 minutes. It tracks at most 20,000 pairs, in memory. Thread-safe.
 */
final class LoginGuard {
    private static final int MAX_FAILURES = 5;
    private static final Duration WINDOW = Duration.ofMinutes(15);
    private static final Duration FIRST_DELAY = Duration.ofSeconds(15);
    private static final int MAX_PAIRS = 20_000;

    private record Failures(int count, Instant last, Instant blockedUntil) {}

    private final Clock clock;
    private final Map<String, Failures> failures = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Failures> eldest) {
            return size() > MAX_PAIRS;
        }
    };

    LoginGuard(Clock clock) {
        this.clock = clock;
    }

    /** @throws ProblemException {@code rate_limited} during a delay */
    void check(String email, String address) {
        Instant now = clock.instant();
        synchronized (failures) {
            Failures failed = failures.get(key(email, address));
            if (failed != null && now.isBefore(failed.blockedUntil())) {
                long seconds =
                        Math.max(1, Duration.between(now, failed.blockedUntil()).toSeconds());
                throw new ProblemException(Problem.of(ErrorCode.RATE_LIMITED, "too many incorrect passwords or codes")
                        .withDetails(Map.of("retry_after_seconds", seconds)));
            }
        }
    }

    void failed(String email, String address) {
        Instant now = clock.instant();
        synchronized (failures) {
            Failures old = failures.remove(key(email, address));
            int count = old == null || old.last().plus(WINDOW).isBefore(now) ? 1 : old.count() + 1;
            Instant until = count < MAX_FAILURES ? Instant.MIN : now.plus(delay(count - MAX_FAILURES));
            failures.put(key(email, address), new Failures(count, now, until));
        }
    }

    /**
     * Atomically checks the limit and counts the attempt as failed until {@link #succeeded} is called, so that
     * concurrent attempts cannot bypass the limit.
     *
     * @throws ProblemException {@code rate_limited} during a delay
     */
    void take(String account, String address) {
        synchronized (failures) {
            check(account, address);
            failed(account, address);
        }
    }

    void succeeded(String email, String address) {
        synchronized (failures) {
            failures.remove(key(email, address));
        }
    }

    /** 15 s, 30 s, … 15 min. */
    static Duration delay(int doublings) {
        Duration delay = FIRST_DELAY.multipliedBy(1L << Math.min(doublings, 10));
        return delay.compareTo(WINDOW) > 0 ? WINDOW : delay;
    }

    private static String key(String email, String address) {
        return email + "\n" + address;
    }
}
