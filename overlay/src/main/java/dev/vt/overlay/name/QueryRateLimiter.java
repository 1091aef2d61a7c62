package dev.vt.overlay.name;

import dev.vt.overlay.address.Ipv6Prefix;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Limits each client to 200 queries per second, with a burst of one second. Tracks a bounded number of clients.
 * Thread-safe.
 */
final class QueryRateLimiter {
    private static final int PER_SECOND = 200;
    private static final int MAX_CLIENTS = 4096;
    private static final double NANOS = 1e9;

    private record Bucket(double tokens, long at) {}

    private final Map<Ipv6Prefix, Bucket> buckets = new LinkedHashMap<>(64, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Ipv6Prefix, Bucket> eldest) {
            return size() > MAX_CLIENTS;
        }
    };

    /** @param nanos the monotonic time */
    synchronized boolean take(Ipv6Prefix client, long nanos) {
        Bucket before = buckets.getOrDefault(client, new Bucket(PER_SECOND, nanos));
        double tokens = Math.min(PER_SECOND, before.tokens() + (nanos - before.at()) / NANOS * PER_SECOND);
        boolean enough = tokens >= 1;
        buckets.put(client, new Bucket(enough ? tokens - 1 : tokens, nanos));
        return enough;
    }
}
