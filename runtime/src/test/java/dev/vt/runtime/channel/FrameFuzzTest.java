package dev.vt.runtime.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.testkit.fuzz.Fuzzing;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;

/** Fuzzes the decoder with untrusted guest input. */
class FrameFuzzTest {
    private static final Frame MARKER = new Frame(Frame.SYNC, 0, new byte[] {9, 8, 7, 6, 5, 4, 3, 2});

    @Test
    void anyBytesInAnyPiecesAreTheSameFramesAndAPaddedOneBehindThemIsFound() {
        assertThat(Fuzzing.run("frame", FrameFuzzTest::frames)).isGreaterThan(1000);
    }

    private static void frames(byte[] input, SplittableRandom random) {
        if (random.nextBoolean()) {
            seal(input);
        }
        FrameDecoder whole = new FrameDecoder();
        FrameDecoder inPieces = new FrameDecoder();
        List<String> expected = feed(whole, input, () -> input.length);
        int most = random.nextBoolean() ? 20 : 5000;
        assertThat(feed(inPieces, input, () -> 1 + random.nextInt(most))).isEqualTo(expected);
        assertThat(inPieces.takeGarbage()).isEqualTo(whole.takeGarbage());
        // Costs more than all the rest.
        if (random.nextInt(32) == 0) {
            feed(whole, new byte[FrameCodec.PADDING], () -> FrameCodec.PADDING);
            assertThat(feed(whole, FrameCodec.encode(MARKER), () -> 7)).containsExactly(text(MARKER));
        }
    }

    /** Fixes the first frame's checksum, so that mutated input gets past the checksum test. */
    private static void seal(byte[] input) {
        if (input.length < FrameCodec.HEADER) {
            return;
        }
        ByteBuffer header = ByteBuffer.wrap(input);
        int length = header.getInt(8);
        if (length >= 0 && length <= input.length - FrameCodec.HEADER) {
            header.putInt(12, FrameCodec.crc(input, 0, input, FrameCodec.HEADER, length));
        }
    }

    private static List<String> feed(FrameDecoder decoder, byte[] bytes, IntSupplier piece) {
        List<String> found = new ArrayList<>();
        int at = 0;
        while (at < bytes.length) {
            int n = Math.min(Math.min(bytes.length - at, decoder.room()), piece.getAsInt());
            assertThat(n).isPositive();
            decoder.feed(bytes, at, n);
            at += n;
            for (Frame frame = decoder.next(); frame != null; frame = decoder.next()) {
                found.add(text(frame));
            }
        }
        return found;
    }

    private static String text(Frame frame) {
        return frame.type() + "/" + frame.stream() + "/" + Arrays.hashCode(frame.payload());
    }
}
