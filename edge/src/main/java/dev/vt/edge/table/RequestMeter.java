package dev.vt.edge.table;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures the requests or connections of each instance. A process has one meter, because reading a backend's counts
 * resets them. Results are by instance id, and omit instances without traffic. Used by one thread.
 */
public final class RequestMeter {
    /** Just below the heartbeat interval. Shorter intervals would give noisy rates. */
    private static final Duration RATE_INTERVAL = Duration.ofSeconds(4);
    /** Adds to the time that autoscaling takes to respond. */
    private static final Duration IN_FLIGHT_INTERVAL = Duration.ofSeconds(2);
    /** Keeps a heartbeat, with both results of both processes, below the servers' limit of 256 KiB. */
    private static final int MAX_INSTANCES = 1_200;

    private final PerSecond rates;
    private final PerSecond inFlight;

    /** @param now from {@link System#nanoTime} */
    public RequestMeter(long now) {
        this.rates = new PerSecond(RATE_INTERVAL, now);
        this.inFlight = new PerSecond(IN_FLIGHT_INTERVAL, now);
    }

    /** Returns the requests per second of the busiest instances since the previous measurement. */
    public Map<String, Double> rates(Stream<Route> routes, long now) {
        return rates.measure(routes, now, BackendState::takeOpened);
    }

    /** Returns the average number of open requests of the busiest instances since the previous measurement. */
    public Map<String, Double> inFlight(Stream<Route> routes, long now) {
        return inFlight.measure(routes, now, backend -> backend.takeOpenMicros(now) / 1e6);
    }

    /** Divides an amount by the time since the previous measurement, or repeats that one if it is recent. */
    private static final class PerSecond {
        private final Duration minInterval;
        private long measuredAt;
        private Map<String, Double> result = Map.of();

        PerSecond(Duration minInterval, long now) {
            this.minInterval = minInterval;
            this.measuredAt = now;
        }

        Map<String, Double> measure(Stream<Route> routes, long now, ToDoubleFunction<BackendState> take) {
            if (now - measuredAt < minInterval.toNanos()) {
                return result;
            }
            double seconds = (now - measuredAt) / 1e9;
            Map<String, Double> amounts = new HashMap<>();
            routes.forEach(route -> route.backends().forEach(backend -> {
                double amount = take.applyAsDouble(backend.state());
                if (amount > 0) {
                    amounts.merge(backend.instanceId(), amount, Double::sum);
                }
            }));
            measuredAt = now;
            result = amounts.entrySet().stream()
                    .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                    .limit(MAX_INSTANCES)
                    .collect(Collectors.toUnmodifiableMap(
                            Map.Entry::getKey, each -> Math.round(each.getValue() / seconds * 1000) / 1000.0));
            return result;
        }
    }
}
