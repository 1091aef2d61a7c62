package dev.vt.agent.instance;

import java.time.Instant;
import java.util.Map;

/**
 * An instance status to send to the servers.
 *
 * @param timings milliseconds since the start of the boot, by phase; empty if there was no boot
 */
public record InstanceReport(String instanceId, ReportedStatus status, Instant reportedAt, Map<String, Long> timings) {
    public InstanceReport {
        timings = Map.copyOf(timings);
    }
}
