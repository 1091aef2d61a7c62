package dev.vt.control.compute.usage;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the conversion of heartbeats to points. */
class UsageSamplerTest {
    private static final String INSTANCE = "inst_01k9ejze95es8r65rzyjka792g";
    private static final SeriesKey GUEST = new SeriesKey("node_a", INSTANCE);
    private static final SeriesKey HOST = new SeriesKey("node_a", null);

    private final UsageHistory history = new UsageHistory(10);
    private final Map<String, String> vmNodes = new HashMap<>();
    private final UsageSampler sampler = new UsageSampler(history, () -> vmNodes);
    private Instant now = Instant.parse("2030-01-02T03:00:00Z");

    private static String guest(String phase, long uptimeMs, long cpuMillisUsed) {
        return """
                {"instances": [{"instance_id": "%s", "phase": "%s", "uptime_ms": %d, "cpu_millis_used": %d,
                                "memory_bytes": 4096}]}""".formatted(INSTANCE, phase, uptimeMs, cpuMillisUsed);
    }

    private static String edge(double rate) {
        return "{\"requests_per_second\": {\"" + INSTANCE + "\": " + rate + "}}";
    }

    private static JsonNode json(String text) {
        return Json.parse(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Samples these heartbeats in the next 15-second step. */
    private void step(String node, String... edges) {
        now = now.plusSeconds(15);
        sampler.sample(
                now,
                Map.of("node_a", json(node)),
                RequestRates.ofEdges(IntStream.range(0, edges.length)
                                .boxed()
                                .collect(Collectors.toMap(i -> "edge_" + i, i -> json(edges[i]))))
                        .orElse(null));
    }

    private UsagePoint last(SeriesKey key) {
        return history.points(key, UsageWindow.QUARTER_HOUR, now).getLast();
    }

    @Test
    void cpuIsTheRateBetweenTwoReportsOfOneBoot() {
        step(guest("ready", 15_000, 9_000));
        assertThat(last(GUEST)).isEqualTo(new UsagePoint(now, null, 4096L, null));

        step(guest("ready", 35_000, 14_000));
        assertThat(last(GUEST).cpuMillis()).isEqualTo(250);

        step(guest("starting", 15_000, 20_000));
        assertThat(last(GUEST).cpuMillis()).as("after a reboot").isNull();
    }

    @Test
    void aRepeatedReportCountsUntilItIsStale() {
        step(guest("ready", 15_000, 0));
        step(guest("ready", 30_000, 15_000));
        step(guest("ready", 30_000, 15_000));
        step(guest("ready", 30_000, 15_000));
        assertThat(last(GUEST).cpuMillis()).isEqualTo(1000);

        step(guest("ready", 30_000, 15_000));
        assertThat(last(GUEST).isEmpty()).isTrue();
    }

    @Test
    void aStoppedInstanceHasNoUsage() {
        step(guest("stopped", 15_000, 0), edge(1));

        assertThat(last(GUEST).isEmpty()).isTrue();
    }

    @Test
    void requestsAreSummedOverEdgesAndAreNullIfNoEdgeCountsThem() {
        step(guest("ready", 15_000, 0), edge(1.5), edge(2), "{}");
        assertThat(last(GUEST).requestsPerSecond()).isEqualTo(3.5);
        assertThat(last(HOST))
                .as("an agent that does not report its host")
                .isEqualTo(new UsagePoint(now, null, null, 3.5));

        step(guest("ready", 30_000, 0), "{\"requests_per_second\": {}}");
        assertThat(last(GUEST).requestsPerSecond()).isZero();

        step(guest("ready", 45_000, 0), "{\"open_connections\": 3}");
        assertThat(last(GUEST).requestsPerSecond()).isNull();
    }

    @Test
    void malformedHeartbeatsAreIgnored() {
        step("{\"instances\": 7}", "[]");
        step("{\"instances\": [null, {}]}", "null");
        step(
                guest("ready", 15_000, 0),
                "{\"requests_per_second\": {\"a\": null}}",
                "{\"requests_per_second\": 1}",
                edge(2));

        assertThat(last(GUEST)).isEqualTo(new UsagePoint(now, null, 4096L, 2.0));
    }

    @Test
    void aVmWithoutInitIsMeasuredByItsOwnNodeOnly() {
        String report = """
                {"host": {"uptime_ms": %d}, "vms": [{"instance_id": "vm_1", "phase": "ready", "host_cpu_ms": %d, "host_memory_bytes": 8192}]}""";
        vmNodes.put("vm_1", "node_a");
        step(report.formatted(15_000, 1_000));
        step(report.formatted(25_000, 6_000));
        assertThat(last(SeriesKey.ofVm("vm_1"))).isEqualTo(new UsagePoint(now, 500L, 8192L, null));

        vmNodes.put("vm_1", "node_b");
        step(report.formatted(35_000, 9_000));
        assertThat(last(SeriesKey.ofVm("vm_1")).isEmpty()).isTrue();
    }
}
