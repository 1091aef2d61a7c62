package dev.vt.runtime.qemu;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** Splits a monitor's output into lines. Their length is limited, because a guest may have compromised QEMU. */
final class QmpLines {
    static final int MAX_LINE = 1 << 20;
    private static final int CHUNK = 8192;

    private final InputStream input;
    private final byte[] chunk = new byte[CHUNK];
    private int at;
    private int end;

    QmpLines(InputStream input) {
        this.input = input;
    }

    /**
     * Waits for a line.
     *
     * @return the line without its terminator; empty at the end of the stream, discarding any partial line
     * @throws IOException also if a line exceeds 1 MiB
     */
    Optional<byte[]> next() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        while (true) {
            if (at == end) {
                at = 0;
                end = Math.max(0, input.read(chunk));
                if (end == 0) {
                    return Optional.empty();
                }
            }
            int stop = at;
            while (stop < end && chunk[stop] != '\n') {
                stop++;
            }
            if (line.size() + stop - at > MAX_LINE) {
                throw new IOException("a QMP line is longer than " + MAX_LINE + " bytes");
            }
            line.write(chunk, at, stop - at);
            boolean whole = stop < end;
            at = whole ? stop + 1 : stop;
            if (whole) {
                return Optional.of(line.toByteArray());
            }
        }
    }
}
