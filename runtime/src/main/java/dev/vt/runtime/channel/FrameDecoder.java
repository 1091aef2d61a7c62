package dev.vt.runtime.channel;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Decodes frames from untrusted bytes. Bytes that do not start a valid frame are skipped one at a time: zeros count as
 * padding, and all others as garbage. Buffers less than two maximum frames. Not thread-safe.
 */
public final class FrameDecoder {
    private static final int MAX_BUFFERED_BYTES = 2 * FrameCodec.PADDING;

    /** Grows with the frames: most channels only ever see small ones. */
    private byte[] bytes = new byte[4096];

    private int start;
    private int end;
    private int garbage;

    /**
     * Returns how many bytes {@link #feed} accepts now. After {@link #next} returns null, this is at least one maximum
     * frame.
     */
    public int room() {
        return MAX_BUFFERED_BYTES - (end - start);
    }

    public void feed(byte[] from, int at, int length) {
        if (length > room()) {
            throw new IllegalArgumentException("cannot feed " + length + " bytes; the free space is " + room());
        }
        if (bytes.length - end < length) {
            int have = end - start;
            byte[] target = bytes.length - have >= length
                    ? bytes
                    : new byte[Math.min(MAX_BUFFERED_BYTES, Math.max(have + length, 2 * bytes.length))];
            System.arraycopy(bytes, start, target, 0, have);
            bytes = target;
            end = have;
            start = 0;
        }
        System.arraycopy(from, at, bytes, end, length);
        end += length;
    }

    /** Returns the next frame, or null if more bytes are needed. */
    public @Nullable Frame next() {
        while (start < end) {
            int have = end - start;
            if (!mayStartFrame(have)) {
                skip();
                continue;
            }
            if (have < FrameCodec.HEADER) {
                return null;
            }
            ByteBuffer header = ByteBuffer.wrap(bytes, start, FrameCodec.HEADER);
            int type = bytes[start + 3] & 0xff;
            int stream = header.getInt(start + 4);
            int length = header.getInt(start + 8);
            if (length < 0 || length > FrameCodec.MAX_PAYLOAD) {
                skip();
                continue;
            }
            if (have < FrameCodec.HEADER + length) {
                return null;
            }
            int payloadAt = start + FrameCodec.HEADER;
            if (FrameCodec.crc(bytes, start, bytes, payloadAt, length) != header.getInt(start + 12)) {
                skip();
                continue;
            }
            start = payloadAt + length;
            return new Frame(type, stream, Arrays.copyOfRange(bytes, payloadAt, start));
        }
        return null;
    }

    /** Returns the number of garbage bytes skipped since the last call. */
    int takeGarbage() {
        int was = garbage;
        garbage = 0;
        return was;
    }

    private boolean mayStartFrame(int have) {
        return bytes[start] == (byte) (FrameCodec.MAGIC >> 8)
                && (have < 2 || bytes[start + 1] == (byte) FrameCodec.MAGIC)
                && (have < 3 || bytes[start + 2] == FrameCodec.VERSION);
    }

    private void skip() {
        if (bytes[start] != 0) {
            garbage++;
        }
        start++;
    }
}
