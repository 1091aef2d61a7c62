package dev.vt.kernel;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RegionOrderTest {
    private static final List<String> BY_NAME = List.of("iad", "lon", "sin");

    @Test
    void theNearestComesFirstAndASilentOneLast() {
        assertThat(RegionOrder.nearestFirst(
                        BY_NAME, Map.of("iad", ofMillis(80), "lon", ofMillis(30), "sin", ofMillis(150))))
                .containsExactly("lon", "iad", "sin");
        assertThat(RegionOrder.nearestFirst(BY_NAME, Map.of("lon", ofMillis(300), "sin", ofMillis(150))))
                .containsExactly("sin", "lon", "iad");
    }

    @Test
    void jitterDoesNotChangeTheOrder() {
        assertThat(RegionOrder.nearestFirst(BY_NAME, Map.of("iad", ofMillis(80), "lon", ofMillis(70))))
                .isEqualTo(BY_NAME);
        assertThat(RegionOrder.nearestFirst(BY_NAME, Map.of("iad", ofMillis(2), "lon", ofMillis(1))))
                .isEqualTo(BY_NAME);
    }

    @Test
    void aRoundTripIgnoresRetransmissionsButFollowsALastingChange() {
        RoundTrip path = RoundTrip.UNKNOWN.with(ofMillis(1030)).with(ofMillis(30));
        assertThat(path.smoothed()).contains(ofMillis(30));
        for (int i = 0; i < 100; i++) {
            path = path.with(ofMillis(30));
        }
        assertThat(path.with(ofMillis(90))
                        .with(ofMillis(90))
                        .with(ofMillis(90))
                        .with(ofMillis(90))
                        .smoothed())
                .contains(ofMillis(90));
    }
}
