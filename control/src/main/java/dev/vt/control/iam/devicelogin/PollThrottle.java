package dev.vt.control.iam.devicelogin;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/** Limits how often each client may poll: every five seconds, plus five more after each early poll. Thread-safe. */
final class PollThrottle {
    static final long INTERVAL_SECONDS = 5;
    private static final int MAX_GRANTS = 10_000;
    /** Allows for network jitter. */
    private static final Duration TOLERANCE = Duration.ofMillis(500);

    private record LastPoll(long seconds, Instant last) {}

    private final Clock clock;
    private final Map<String, LastPoll> clients = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, LastPoll> eldest) {
            return size() > MAX_GRANTS;
        }
    };

    PollThrottle(Clock clock) {
        this.clock = clock;
    }

    /** Records a poll. Returns zero if it is on time, or else the new interval in seconds. */
    long poll(String grant) {
        Instant now = clock.instant();
        synchronized (clients) {
            LastPoll previous = clients.get(grant);
            if (previous == null) {
                clients.put(grant, new LastPoll(INTERVAL_SECONDS, now));
                return 0;
            }
            boolean early = now.plus(TOLERANCE).isBefore(previous.last().plusSeconds(previous.seconds()));
            long seconds = early ? previous.seconds() + INTERVAL_SECONDS : previous.seconds();
            clients.put(grant, new LastPoll(seconds, now));
            return early ? seconds : 0;
        }
    }

    long interval(String grant) {
        synchronized (clients) {
            LastPoll previous = clients.get(grant);
            return previous == null ? INTERVAL_SECONDS : previous.seconds();
        }
    }
}
