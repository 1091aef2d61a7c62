package dev.vt.control.cluster.config.section;

import java.time.Duration;
import java.util.List;

/**
 * Alerts.
 *
 * @param privateHosts the destinations with private addresses, or without HTTPS, that the alert channels of orgs may use:
 *     {@code host}, {@code host:port} or a CIDR range
 * @param heartbeatEvery the interval between the requests to a heartbeat channel
 */
public record AlertsSection(
        @Key(form = "[A-Za-z0-9.:/\\[\\]-]{1,255}") List<String> privateHosts,

        @Key(value = 60, min = 10, max = 3600, unit = Key.Unit.SECONDS)
        Duration heartbeatEvery) {
    public AlertsSection {
        privateHosts = List.copyOf(privateHosts);
    }
}
