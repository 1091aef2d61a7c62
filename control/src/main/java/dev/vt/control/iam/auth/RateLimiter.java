package dev.vt.control.iam.auth;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Counts requests per key in one-minute windows, in this server's memory. When there are too many keys, the oldest
 * window is evicted. Thread-safe.
 */
public final class RateLimiter {
    /**
     * The result of counting one request.
     *
     * @param limit the requests allowed per window
     * @param remaining the requests left in this window
     * @param reset the time until the window ends
     */
    public record Count(boolean allowed, int limit, int remaining, Duration reset) {
        public long resetSeconds() {
            return Math.max(1, reset.toSeconds() + (reset.toNanosPart() > 0 ? 1 : 0));
        }
    }

    /** The rate limits, in requests per minute. */
    public record Limits(int reads, int writes, int authPerAddress, int mintsPerPrincipal) {
        /** Generous limits for a single developer's machine. */
        public static final Limits DEVELOPMENT = new Limits(100_000, 100_000, 1000, 1000);
    }

    private static final Duration WINDOW = Duration.ofMinutes(1);
    private static final int MAX_KEYS = 50_000;

    private static final class Window {
        private final Instant begin;
        private final Instant end;
        private int used;

        Window(Instant begin) {
            this.begin = begin;
            this.end = begin.plus(WINDOW);
        }

        /** Checks both ends, so that setting the clock back does not extend the window. */
        boolean holds(Instant now) {
            return !now.isBefore(begin) && now.isBefore(end);
        }
    }

    private final Clock clock;
    private final Map<String, Window> windows = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Window> eldest) {
            return size() > MAX_KEYS;
        }
    };

    public RateLimiter(Clock clock) {
        this.clock = clock;
    }

    /** Counts one request, and reports whether it is within the limit. */
    public Count take(String key, int limit) {
        Instant now = clock.instant();
        synchronized (windows) {
            Window window = windows.get(key);
            if (window == null || !window.holds(now)) {
                windows.remove(key);
                window = new Window(now);
                windows.put(key, window);
            }
            boolean allowed = window.used < limit;
            if (allowed) {
                window.used++;
            }
            return new Count(allowed, limit, limit - window.used, Duration.between(now, window.end));
        }
    }
}
