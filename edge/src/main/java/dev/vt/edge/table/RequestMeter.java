package dev.vt.edge.table;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures how many requests or connections per second each instance receives. A process has one meter, because reading
 * a backend's count resets it. Used by one thread.
 */
public final class RequestMeter {
    /** Just below the heartbeat interval. Shorter intervals would give noisy rates. */
    private static final long MIN_INTERVAL = Duration.ofSeconds(4).toNanos();
    /** Keeps a heartbeat, with the rates of both processes, below the servers' limit of 256 KiB. */
    private static final int MAX_INSTANCES = 2_000;

    private long measuredAt;
    private Map<String, Double> rates = Map.of();

    /** @param now from {@link System#nanoTime} */
    public RequestMeter(long now) {
        this.measuredAt = now;
    }

    /**
     * Returns the rates of the busiest instances since the previous measurement, by id; instances without traffic are
     * omitted. Repeats the previous result if it is recent.
     */
    public Map<String, Double> rates(Stream<Route> routes, long now) {
        if (now - measuredAt < MIN_INTERVAL) {
            return rates;
        }
        double seconds = (now - measuredAt) / 1e9;
        Map<String, Long> counts = new HashMap<>();
        routes.forEach(route -> route.backends().forEach(backend -> {
            long count = backend.state().takeOpened();
            if (count > 0) {
                counts.merge(backend.instanceId(), count, Long::sum);
            }
        }));
        measuredAt = now;
        rates = counts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(MAX_INSTANCES)
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey, each -> Math.round(each.getValue() / seconds * 1000) / 1000.0));
        return rates;
    }
}
