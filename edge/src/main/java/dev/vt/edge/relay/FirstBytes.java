package dev.vt.edge.relay;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Buffers the bytes that a client has sent before a backend is connected. The capacity doubles when it is full, so a
 * ClientHello sent byte by byte costs about as much as one sent whole. Used by its connection's loop.
 */
final class FirstBytes {
    /** The offset of client bytes in the loop's buffer, which leaves space for a PROXY header before them. */
    static final int HEADROOM = 1024;

    private static final byte[] NONE = new byte[0];

    private byte[] bytes = NONE;
    private int length;

    int length() {
        return length;
    }

    boolean isEmpty() {
        return length == 0;
    }

    /** Returns a view of the content, valid until the next modification. */
    ByteBuffer view() {
        return ByteBuffer.wrap(bytes, 0, length);
    }

    void append(ByteBuffer source, int at, int count) {
        if (length + count > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(length + count, 2 * bytes.length));
        }
        source.get(at, bytes, length, count);
        length += count;
    }

    void dropFirst(int count) {
        bytes = Arrays.copyOfRange(bytes, count, length);
        length = bytes.length;
    }

    void copyTo(ByteBuffer target, int at) {
        target.put(at, bytes, 0, length);
    }

    void clear() {
        bytes = NONE;
        length = 0;
    }
}
