package dev.vt.agent.actor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimelineTest {
    @ParameterizedTest
    @ValueSource(ints = {-365, 365})
    @Timeout(60)
    void aStepOfTheSystemClockChangesOnlyTheWallTime(int days) throws InterruptedException {
        Instant start = Instant.parse("2027-01-01T00:00:00Z");
        AtomicReference<Instant> wall = new AtomicReference<>(start);
        Timeline timeline = Timeline.startingAt(wall::get);
        Instant until = timeline.instant().plusMillis(20);

        wall.set(start.plus(Duration.ofDays(days)));

        assertThat(new Mailbox<String>(1, timeline).take(until)).isEmpty();
        assertThat(timeline.instant()).isBetween(until, start.plus(Duration.ofHours(1)));
        assertThat(timeline.wallTime()).isEqualTo(wall.get());
    }
}
