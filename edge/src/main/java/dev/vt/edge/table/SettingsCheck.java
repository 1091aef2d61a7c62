package dev.vt.edge.table;

import dev.vt.api.edge.EdgeTable;
import org.jspecify.annotations.Nullable;

/** Rejects settings with which an edge cannot work. Servers enforce their own allowed ranges. Pure. */
final class SettingsCheck {
    private static final int MAX_SNIFFED = 1 << 14;
    private static final int MAX_FAILURES = 100;
    private static final int DAY = 86_400;

    private SettingsCheck() {}

    /** @throws InvalidTableException naming the first invalid setting */
    static void check(EdgeTable.Settings settings) {
        within("sniff_timeout_ms", settings.sniffTimeoutMs(), 1, DAY);
        within("max_sniff_bytes", settings.maxSniffBytes(), 1, MAX_SNIFFED);
        within("connect_timeout_ms", settings.connectTimeoutMs(), 1, DAY * 1000);
        within("connect_retries", settings.connectRetries(), 0, 100);
        within("connect_within_ms", settings.connectWithinMs(), 1, DAY * 1000);
        within("eject_failures", settings.ejectFailures(), 1, MAX_FAILURES);
        within("eject_for_seconds", settings.ejectForSeconds(), 1, DAY);
        within("eject_max_seconds", settings.ejectMaxSeconds(), 1, DAY);
        within("stale_after_seconds", settings.staleAfterSeconds(), 1, DAY);
        within("tls_idle_seconds", settings.tlsIdleSeconds(), 1, Integer.MAX_VALUE);
        within("half_closed_idle_seconds", settings.halfClosedIdleSeconds(), 1, Integer.MAX_VALUE);
        within("max_connections", settings.maxConnections(), 1, Integer.MAX_VALUE);
        within("max_connections_per_route", settings.maxConnectionsPerRoute(), 1, Integer.MAX_VALUE);
        // Integer.MAX_VALUE disables the limiter, which cluster settings must not do.
        within("max_connections_per_client", settings.maxConnectionsPerClient(), 1, Integer.MAX_VALUE - 1);
        within("new_connections_per_client", settings.newConnectionsPerClient(), 1, Integer.MAX_VALUE - 1);
        within("http_port", settings.httpPort(), 1, 65_535);
        within("drain_seconds", settings.drainSeconds(), 0, DAY);
    }

    private static void within(String name, @Nullable Integer value, int min, int max) {
        if (value != null && (value < min || value > max)) {
            throw new InvalidTableException("settings have an invalid " + name);
        }
    }
}
