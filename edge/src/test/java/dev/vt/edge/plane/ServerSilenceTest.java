package dev.vt.edge.plane;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ServerSilenceTest {
    private final ServerSilence silence = new ServerSilence();
    private long now;
    private boolean wideArea;

    @Test
    void aServerIsLeftSoonButTheNextOnesGetMoreTimeForAWhile() {
        assertThat(timeToGiveUp()).isEqualTo(Duration.ofMillis(1250));
        assertThat(timeToGiveUp()).isEqualTo(Duration.ofSeconds(10));
        assertThat(timeToGiveUp()).isEqualTo(Duration.ofSeconds(10));

        now += Duration.ofSeconds(30).toNanos();

        assertThat(timeToGiveUp()).isEqualTo(Duration.ofMillis(1250));
    }

    @Test
    void anEdgeWithARegionWaitsLonger() {
        wideArea = true;

        assertThat(timeToGiveUp()).isEqualTo(Duration.ofMillis(1750));
    }

    @Test
    void aPauseOfTheEdgeIsNotSilenceOfTheServer() {
        silence.observe(true, 0);
        silence.observe(false, Duration.ofSeconds(70).toNanos());

        assertThat(silence.giveUp(false)).isFalse();
    }

    private Duration timeToGiveUp() {
        long began = now;
        silence.observe(true, now);
        while (!silence.giveUp(wideArea)) {
            now += ServerSilence.TICK.toNanos();
            silence.observe(false, now);
        }
        return Duration.ofNanos(now - began);
    }
}
