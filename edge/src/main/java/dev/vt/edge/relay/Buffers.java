package dev.vt.edge.relay;

import dev.vt.os.NativeBuffer;

/** A bounded pool of buffers that hold data for slow receivers. Used by one loop. */
final class Buffers {
    private static final int MAX_POOLED = 64;

    private final int size;
    private final NativeBuffer[] kept = new NativeBuffer[MAX_POOLED];
    private int count;

    /** @param size the size of each buffer in bytes */
    Buffers(int size) {
        this.size = size;
    }

    NativeBuffer take() {
        return count > 0 ? kept[--count] : new NativeBuffer(size);
    }

    void give(NativeBuffer buffer) {
        if (count < MAX_POOLED) {
            kept[count++] = buffer;
        }
    }
}
