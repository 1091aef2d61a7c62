package dev.vt.control.cluster.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GuardedClockTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    private Duration elapsed = Duration.ZERO;
    private Duration error = Duration.ZERO;
    private final GuardedClock clock =
            new GuardedClock(() -> START.plus(elapsed).plus(error), () -> elapsed.toNanos());

    /** Lets time pass, and returns how much of the system clock's error the guarded clock has. */
    private Duration errorAfter(Duration time) {
        elapsed = elapsed.plus(time);
        return Duration.between(START.plus(elapsed), clock.instant());
    }

    @Test
    void smallCorrectionsAreFollowedHoweverTheyAddUp() {
        for (int day = 0; day < 400; day++) {
            error = error.plusSeconds(50);
            assertThat(errorAfter(Duration.ofDays(1))).isEqualTo(error);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {365, -365, 365_000})
    void aJumpThatIsCorrectedHasNoEffect(int days) {
        error = Duration.ofDays(days);
        assertThat(errorAfter(Duration.ZERO)).isZero();
        assertThat(errorAfter(Duration.ofDays(3))).isZero();
        assertThat(clock.jump()).contains(new GuardedClock.Jump(START, error));

        error = Duration.ZERO;
        assertThat(errorAfter(Duration.ZERO)).isZero();
        assertThat(clock.jump()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {10, -10})
    void aJumpThatLastsIsAccepted(int hours) {
        error = Duration.ofHours(hours);
        assertThat(errorAfter(Duration.ZERO)).isZero();
        assertThat(errorAfter(Duration.ofSeconds(359))).isZero();
        assertThat(errorAfter(Duration.ofSeconds(1))).isEqualTo(error);
        assertThat(clock.jump()).isEmpty();
    }

    @Test
    void aSecondJumpDoesNotInheritTheShortWaitOfTheFirst() {
        error = Duration.ofHours(1);
        assertThat(errorAfter(Duration.ZERO)).isZero();
        error = Duration.ofDays(365);
        assertThat(errorAfter(Duration.ofDays(1))).isZero();
    }
}
