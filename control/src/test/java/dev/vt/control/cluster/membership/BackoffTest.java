package dev.vt.control.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the backoff: 1 s doubling to 60 s with jitter, and stuck after ten failures. */
class BackoffTest {
    private static final Instant START = Instant.parse("2030-01-02T03:04:05Z");
    private static final Duration PERIOD = Duration.ofSeconds(5);

    private static List<Long> waits(double random, int failures) {
        List<Long> out = new ArrayList<>();
        Backoff backoff = Backoff.NONE;
        Instant now = START;
        for (int i = 0; i < failures; i++) {
            assertThat(backoff.isDue(now)).isTrue();
            backoff = backoff.failed(now, random);
            out.add(Duration.between(now, backoff.notBefore()).toMillis());
            assertThat(backoff.isDue(backoff.notBefore().minusMillis(1))).isFalse();
            now = backoff.notBefore();
        }
        return out;
    }

    @Test
    void theWaitDoublesFromOneSecondToAMinute() {
        assertThat(waits(1, 9)).containsExactly(1000L, 2000L, 4000L, 8000L, 16000L, 32000L, 60000L, 60000L, 60000L);
        assertThat(waits(0, 8)).containsExactly(500L, 1000L, 2000L, 4000L, 8000L, 16000L, 30000L, 30000L);
    }

    @Test
    void tenFailuresAreStuckAndASuccessIsNot() {
        Backoff backoff = Backoff.NONE;
        for (int i = 1; i <= 10; i++) {
            assertThat(backoff.isStuck()).isFalse();
            backoff = backoff.failed(START, 0.5);
        }
        assertThat(backoff.isStuck()).isTrue();
        assertThat(Backoff.NONE.isStuck()).isFalse();
    }

    @Test
    void aRetryDueBeforeThePeriodShortensTheWait() {
        assertThat(Backoff.NONE.until(START, PERIOD)).isEqualTo(PERIOD);
        Backoff once = Backoff.NONE.failed(START, 1);
        assertThat(once.until(START, PERIOD)).isEqualTo(Duration.ofSeconds(1));
        assertThat(once.until(START.plusSeconds(9), PERIOD)).isEqualTo(Duration.ZERO);
        assertThat(new Backoff(9, START.plusSeconds(60)).until(START, PERIOD)).isEqualTo(PERIOD);
    }
}
