package dev.vt.control.iam.devicelogin;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/** Limits how often each client may poll: every five seconds, plus five more after each early poll. Thread-safe. */
final class PollPace {
    static final long INTERVAL_SECONDS = 5;
    private static final int MAX_GRANTS = 10_000;
    /** Allows for network jitter. */
    private static final Duration TOLERANCE = Duration.ofMillis(500);

    private record Pace(long seconds, Instant last) {}

    private final Clock clock;
    private final Map<String, Pace> paces = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Pace> eldest) {
            return size() > MAX_GRANTS;
        }
    };

    PollPace(Clock clock) {
        this.clock = clock;
    }

    /** Records a poll. Returns zero if it is on time, or else the new interval in seconds. */
    long poll(String grant) {
        Instant now = clock.instant();
        synchronized (paces) {
            Pace pace = paces.get(grant);
            if (pace == null) {
                paces.put(grant, new Pace(INTERVAL_SECONDS, now));
                return 0;
            }
            boolean early = now.plus(TOLERANCE).isBefore(pace.last().plusSeconds(pace.seconds()));
            long seconds = early ? pace.seconds() + INTERVAL_SECONDS : pace.seconds();
            paces.put(grant, new Pace(seconds, now));
            return early ? seconds : 0;
        }
    }

    long interval(String grant) {
        synchronized (paces) {
            Pace pace = paces.get(grant);
            return pace == null ? INTERVAL_SECONDS : pace.seconds();
        }
    }
}
