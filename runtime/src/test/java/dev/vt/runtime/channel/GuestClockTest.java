package dev.vt.runtime.channel;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class GuestClockTest {
    private long hostMillis = 1_800_000_000_000L;
    /** How far the guest's clock is ahead of the host's. */
    private long error;

    private boolean olderInit;
    /** The time that each next message takes to reach the guest. */
    private final Queue<Long> delays = new ArrayDeque<>();

    private final List<String> received = new CopyOnWriteArrayList<>();
    private final GuestClock clock = new GuestClock("inst_1", this::guest, () -> Instant.ofEpochMilli(hostMillis));

    private JsonNode guest(ObjectNode message) {
        hostMillis += Objects.requireNonNullElse(delays.poll(), 0L);
        String type = message.path("type").asText();
        received.add(type);
        if (type.equals("clock")) {
            error = message.path("unix_ms").asLong() - hostMillis;
        } else if (olderInit) {
            return Json.object().put("ok", false).put("detail", "unknown_message");
        }
        error += message.path("offset_ms").asLong();
        return Json.object().put("ok", true).put("detail", Long.toString(hostMillis + error));
    }

    @Test
    void anOffsetIsRightHoweverLateItArrives() throws Exception {
        for (long before : new long[] {-40_000, 7_000}) {
            error = before;
            delays.addAll(List.of(0L, 20_000L));
            clock.correct(true);
            assertThat(error).isZero();
        }
    }

    @Test
    void aRightClockInASlowGuestIsLeftAlone() throws Exception {
        delays.addAll(List.of(5_000L, 5_000L, 5_000L));
        clock.correct(true);
        assertThat(received).containsExactly("clock_read", "clock_read", "clock_read");
    }

    @Test
    void aSlowReadingIsRepeated() throws Exception {
        error = -40_000;
        delays.add(5_000L);
        clock.correct(false);
        assertThat(error).isZero();
    }

    @Test
    void anOlderInitGetsTheTimeAgainIfItArrivedLate() throws Exception {
        olderInit = true;
        error = -40_000;
        delays.addAll(List.of(0L, 3_000L));
        clock.correct(false);
        assertThat(received).containsExactly("clock_read", "clock", "clock_read", "clock");
        assertThat(error).isZero();
    }

    @Test
    void aSlowOlderInitGetsTheTimeOnlyAfterAResume() throws Exception {
        olderInit = true;
        delays.addAll(List.of(900L, 900L, 900L));
        clock.correct(false);
        assertThat(received).doesNotContain("clock");

        error = -40_000;
        delays.addAll(List.of(900L, 900L, 900L, 900L));
        clock.correct(true);
        assertThat(error).isEqualTo(-900);
    }

    @Test
    void oneRequestStartsPeriodicCorrections() throws Exception {
        Thread thread = Thread.ofVirtual().start(() -> clock.run(Duration.ofMillis(1)));
        clock.request();
        Await.until(Duration.ofSeconds(20), () -> received.size() >= 3);
        thread.interrupt();
        assertThat(thread.join(Duration.ofSeconds(20))).isTrue();
    }
}
