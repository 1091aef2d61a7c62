package dev.vt.control.cluster.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClockDeciderTest {
    private static final ClockState HELD =
            new ClockState(1, day(365), Optional.of(new ClockState.Hold(day(0), day(372))), Duration.ZERO);

    private static Instant day(int number) {
        return Instant.parse("2030-01-10T00:00:00Z").plus(Duration.ofDays(number));
    }

    @Test
    void aSecondJumpKeepsTheLastTrustedTime() {
        assertThat(ClockDecider.observe(HELD, day(800))).containsExactly(new ClockEvent.Jumped(day(0), day(807)));
    }

    @Test
    void aPartialCorrectionKeepsTheHold() {
        assertThat(ClockDecider.observe(HELD, day(3)))
                .containsExactly(new ClockEvent.Rewound(day(365)), new ClockEvent.Jumped(day(0), day(6)));
    }

    @Test
    void onlyAnOperatorGoesBackBeforeTheJump() {
        assertThat(ClockDecider.observe(HELD, day(-1))).isEmpty();
    }

    @Test
    void anEarlierMonthRequiresAGapInTheLog() {
        assertThat(ClockDecider.mayRewind(day(5), Duration.ofHours(1), day(0))).isTrue();
        assertThat(ClockDecider.mayRewind(day(40), Duration.ofDays(2), day(0))).isFalse();
        assertThat(ClockDecider.mayRewind(day(40), Duration.ofDays(39), day(0))).isTrue();
    }
}
