package dev.vt.runtime.qemu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.kernel.Json;
import dev.vt.testkit.fuzz.Fuzzing;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Fuzzes the monitor's line reader with untrusted VMM output. */
class QmpFuzzTest {
    @Test
    void anyBytesInAnyPiecesAreLinesOfJsonOrRefused() {
        assertThat(Fuzzing.run("qmp", QmpFuzzTest::lines)).isGreaterThan(1000);
    }

    private static void lines(byte[] input, SplittableRandom random) {
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        try {
            QmpLines lines = new QmpLines(inPieces(input, random));
            for (Optional<byte[]> line = lines.next(); line.isPresent(); line = lines.next()) {
                joined.writeBytes(line.get());
                joined.write('\n');
                parse(line.get());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        int whole = input.length;
        while (whole > 0 && input[whole - 1] != '\n') {
            whole--;
        }
        assertThat(joined.toByteArray()).isEqualTo(java.util.Arrays.copyOf(input, whole));
    }

    private static void parse(byte[] line) {
        try {
            Json.parse(line).path("id").asLong();
        } catch (IllegalArgumentException refused) {
            assertThat(refused).isNotNull();
        }
    }

    private static InputStream inPieces(byte[] input, SplittableRandom random) {
        return new ByteArrayInputStream(input) {
            @Override
            public synchronized int read(byte[] target, int offset, int length) {
                return super.read(target, offset, Math.min(length, 1 + random.nextInt(300)));
            }
        };
    }

    @Test
    void aLineWithoutEndIsNotKept() {
        InputStream endless = new InputStream() {
            @Override
            public int read() {
                return 'x';
            }
        };
        assertThatThrownBy(() -> new QmpLines(endless).next()).isInstanceOf(IOException.class);
    }
}
