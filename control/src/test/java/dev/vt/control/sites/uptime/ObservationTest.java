package dev.vt.control.sites.uptime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class ObservationTest {
    private static final Instant START = Instant.parse("2030-01-02T03:04:00Z");
    private static final Probe PASSED = new Probe.Passed();
    private static final Probe FAILED = new Probe.Failed("HTTP status 502");
    private static final Probe PAUSED = new Probe.Paused();

    private static Observation after(boolean jobRunning, Probe... probes) {
        Observation seen = Observation.NONE;
        for (int i = 0; i < probes.length; i++) {
            seen = seen.after(probes[i], jobRunning, START.plusSeconds(60L * i));
        }
        return seen;
    }

    @Test
    void onlyConsecutiveFailuresAreAnOutageWhichStartsWithTheFirst() {
        assertThat(after(false, FAILED, FAILED, PASSED, FAILED, FAILED).isDown())
                .isFalse();
        Observation down = after(false, PASSED, FAILED, FAILED, FAILED, FAILED);
        assertThat(down.isDown()).isTrue();
        assertThat(down.failingSince()).isEqualTo(START.plusSeconds(60));
    }

    @Test
    void aPauseIsAnOutageOnlyWithoutAJob() {
        assertThat(after(true, PASSED, PAUSED, PAUSED, PAUSED).isDown()).isFalse();
        assertThat(after(false, PASSED, PAUSED, PAUSED, PAUSED).isDown()).isTrue();
    }

    @Test
    void oldFailuresDoNotCount() {
        assertThat(after(false, FAILED, FAILED)
                        .after(FAILED, false, START.plusSeconds(3600))
                        .failures())
                .isEqualTo(1);
    }

    @Test
    void aFailureIsConfirmedSoonerThanTheNextMinute() {
        assertThat(after(false, PASSED).isDue(START.plusSeconds(59))).isFalse();
        assertThat(after(false, PASSED).isDue(START.plusSeconds(60))).isTrue();
        assertThat(after(false, FAILED).isDue(START.plusSeconds(20))).isTrue();
    }
}
