package dev.vt.agent.exec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.runtime.channel.ExecSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WindowSizeTest {
    /** Dragging a window for a second causes at most 30 redraws, the last one at the final size. */
    @Test
    void resizesAreCoalescedAndTheLastOneIsDelivered() throws InterruptedException {
        Told guest = new Told();
        WindowSize size = new WindowSize(guest);
        long begun = System.nanoTime();
        for (int columns = 1; columns <= 100; columns++) {
            size.set(new byte[] {0x10, (byte) columns});
            Thread.sleep(1);
        }
        List<Integer> drawn = guest.until(100);
        long most = 1 + Duration.ofNanos(System.nanoTime() - begun).toMillis() * 30 / 1000;
        assertThat(drawn).isSorted().hasSizeLessThanOrEqualTo((int) most);

        size.set(new byte[] {0x10, 101});
        assertThat(guest.until(101)).containsExactly(101);
    }

    private static final class Told implements ExecSession {
        private final BlockingQueue<Integer> columns = new LinkedBlockingQueue<>();

        /** Returns all sizes received up to this one. */
        List<Integer> until(int last) throws InterruptedException {
            List<Integer> told = new ArrayList<>();
            do {
                told.add(Objects.requireNonNull(columns.poll(10, TimeUnit.SECONDS), "never told"));
            } while (told.getLast() != last);
            return told;
        }

        @Override
        public Optional<byte[]> receive() {
            return Optional.empty();
        }

        @Override
        public void send(byte[] frame) {
            columns.add((int) frame[1]);
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    }
}
