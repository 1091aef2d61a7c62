package dev.vt.agent.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import org.junit.jupiter.api.Test;

class HostUsageTest {
    @Test
    void idleStolenAndGuestTimeAreNotAdded() {
        assertThat(HostUsage.busyMillis("cpu  1 2 4 8 16 32 64 128 256 512")).isEqualTo((1 + 2 + 4 + 32 + 64) * 10);
    }

    @Test
    void theReportHasTheFieldsThatServersRead() {
        JsonNode report = Json.toTree(HostUsage.read().orElseThrow());

        assertThat(report.path("uptime_ms").asLong()).isPositive();
        assertThat(report.path("cpu_millis_used").asLong()).isPositive();
        assertThat(report.path("memory_bytes").asLong()).isPositive();
    }
}
