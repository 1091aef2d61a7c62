package dev.vt.agent.exec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.testing.Await;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SessionOutputTest {
    private static final byte[] EXIT = {ExecFrames.EXIT, '{', '}'};

    private static byte[] frame(Random random, int most) {
        byte[] frame = new byte[2 + random.nextInt(most)];
        random.nextBytes(frame);
        frame[0] = 0x02;
        return frame;
    }

    /** The connection drops repeatedly, losing the frames in flight each time. */
    @Test
    void aClientHasEveryByteOnceHoweverOftenItWasCutOff() throws Exception {
        for (long seed = 1; seed <= 40; seed++) {
            Random random = new Random(seed);
            SessionOutput output = new SessionOutput(true);
            ByteArrayOutputStream written = new ByteArrayOutputStream();
            List<byte[]> frames = new ArrayList<>();
            for (int i = 0; i < 60; i++) {
                frames.add(frame(random, 16_000));
                written.write(frames.get(i), 1, frames.get(i).length - 1);
            }
            Thread command = Thread.ofVirtual().start(() -> {
                try {
                    for (byte[] frame : frames) {
                        output.put(frame);
                    }
                    output.finish(EXIT, 0);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
            ByteArrayOutputStream received = new ByteArrayOutputStream();
            boolean ended = false;
            while (!ended) {
                SessionOutput.Replay replay = output.attach(received.size());
                assertThat(replay.missed()).as("seed " + seed).isZero();
                List<byte[]> taken = new ArrayList<>();
                for (int i = random.nextInt(20); i >= 0 && !ended; i--) {
                    byte[] frame = output.take(replay.reader());
                    ended = Objects.requireNonNull(frame)[0] == EXIT[0];
                    if (!ended) {
                        taken.add(frame);
                    }
                }
                int arrived = ended ? taken.size() : random.nextInt(taken.size() + 1);
                for (byte[] frame : taken.subList(0, arrived)) {
                    received.write(frame, 1, frame.length - 1);
                }
                if (arrived < taken.size()) {
                    // A frame may arrive in part.
                    received.write(taken.get(arrived), 1, random.nextInt(taken.get(arrived).length));
                }
                assertThat(output.detach(replay.reader(), Instant.EPOCH)).isTrue();
                assertThat(output.take(replay.reader()))
                        .as("another has its place")
                        .isNull();
            }
            assertThat(received.toByteArray()).as("seed " + seed).isEqualTo(written.toByteArray());
            command.join();
        }
    }

    @Test
    void withoutAClientTheCommandWaitsAndWhatIsLostIsCounted() throws Exception {
        SessionOutput output = new SessionOutput(true);
        Random random = new Random(1);
        long[] put = new long[1];
        Thread command = Thread.ofVirtual().start(() -> {
            try {
                while (true) {
                    byte[] frame = frame(random, 16_000);
                    output.put(frame);
                    put[0] += frame.length - 1;
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        Await.until(
                "it waits", () -> command.getState() == Thread.State.WAITING && put[0] >= SessionOutput.RING - 16_000);
        assertThat(put[0]).isLessThan(SessionOutput.RING + 16_001);

        SessionOutput.Replay first = output.attach(0);
        long taken = 0;
        while (taken < 4L * SessionOutput.RING) {
            taken += Objects.requireNonNull(output.take(first.reader())).length - 1;
        }
        output.detach(first.reader(), Instant.EPOCH);
        SessionOutput.Replay late = output.attach(10);
        assertThat(late.missed())
                .isBetween(taken - 10 - SessionOutput.RING - 16_001, taken - 10 - SessionOutput.RING + 16_001);
        command.interrupt();
        command.join();
    }
}
