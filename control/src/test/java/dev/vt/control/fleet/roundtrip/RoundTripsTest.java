package dev.vt.control.fleet.roundtrip;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RoundTripsTest {
    private static JsonNode report(String peers) {
        return Json.parse(("{'overlay': {'peers': [" + peers + "]}}").replace('\'', '"'));
    }

    @Test
    void theMedianOfTheWorkingLinksCountsInBothDirections() {
        RoundTrips trips = new RoundTrips(
                Map.of("a", "fra", "b", "iad", "c", "iad", "d", "lon"),
                Map.of(
                        "a", report("""
                            {'node_id': 'b', 'state': 'up', 'rtt_micros': 5, 'smoothed_rtt_micros': 80000},
                            {'node_id': 'c', 'state': 'up', 'smoothed_rtt_micros': 900000},
                            {'node_id': 'd', 'state': 'down', 'smoothed_rtt_micros': 30000}"""),
                        "b", report("{'node_id': 'a', 'state': 'up', 'rtt_micros': 81000}")));

        assertThat(trips.between("iad", "fra")).contains(Duration.ofMillis(81));
        assertThat(trips.between("fra", "lon")).isEmpty();
    }
}
