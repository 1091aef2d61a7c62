package dev.vt.runtime.firecracker;

import java.util.Arrays;

/** A ring buffer that retains the newest bytes of a stream. Not thread-safe. */
final class RingBuffer {
    private final byte[] ring;
    private long total;

    RingBuffer(int limit) {
        this.ring = new byte[limit];
    }

    void append(byte[] bytes, int length) {
        for (int i = Math.max(0, length - ring.length); i < length; i++) {
            ring[(int) ((total + i) % ring.length)] = bytes[i];
        }
        total += length;
    }

    byte[] bytes() {
        if (total <= ring.length) {
            return Arrays.copyOf(ring, (int) total);
        }
        int oldest = (int) (total % ring.length);
        byte[] ordered = new byte[ring.length];
        System.arraycopy(ring, oldest, ordered, 0, ring.length - oldest);
        System.arraycopy(ring, 0, ordered, ring.length - oldest, oldest);
        return ordered;
    }
}
