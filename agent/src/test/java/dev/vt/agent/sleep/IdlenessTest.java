package dev.vt.agent.sleep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.node.SleepStatus.Reason;
import dev.vt.runtime.channel.GuestActivity;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IdlenessTest {
    private static final Idleness START =
            Idleness.startingAt(Instant.EPOCH).with(sample(0, GuestActivity.IDLE, false, 0, 0));

    private static Idleness.Sample sample(
            int second, GuestActivity guest, boolean accepted, long bytes, long cpuMillis) {
        return new Idleness.Sample(
                Instant.ofEpochSecond(second), guest, new SleepNetwork.Traffic(accepted, bytes), cpuMillis * 1000);
    }

    @Test
    void keepAlivesAndTimersAreNotActivity() {
        Idleness idle = START.with(sample(10, GuestActivity.IDLE, false, 5000, 900));

        assertThat(idle.hasLasted(Duration.ofSeconds(10), Instant.ofEpochSecond(10)))
                .isTrue();
        assertThat(idle.hasLasted(Duration.ofSeconds(11), Instant.ofEpochSecond(10)))
                .isFalse();
    }

    @Test
    void eachKindOfActivityIsNamed() {
        assertThat(Stream.of(
                                sample(10, GuestActivity.IDLE, true, 0, 0),
                                sample(10, GuestActivity.IDLE, false, 50_000, 0),
                                sample(10, GuestActivity.IDLE, false, 0, 3000),
                                sample(10, GuestActivity.UNKNOWN, false, 0, 0))
                        .map(each -> START.with(each).reason()))
                .containsExactly(Reason.CONNECTION, Reason.NETWORK, Reason.CPU, Reason.GUEST_UNRESPONSIVE);
    }

    @Test
    void theIdleTimeStartsOnlyWhenAConnectionIsSeenClosed() {
        Idleness closed = START.with(sample(10, GuestActivity.CONNECTION, true, 0, 0))
                .with(sample(20, GuestActivity.IDLE, false, 0, 0));

        assertThat(closed.since()).isEqualTo(Instant.ofEpochSecond(20));
    }
}
