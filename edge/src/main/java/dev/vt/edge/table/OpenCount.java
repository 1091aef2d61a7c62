package dev.vt.edge.table;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts open requests, and the total time for which they were open. One word holds both, so that a request costs one
 * atomic addition at each end: the count is in the low bits, and the end times minus the start times are above it.
 * Thread-safe. Times are from {@link System#nanoTime}.
 */
final class OpenCount {
    private static final int COUNT_BITS = 21;
    private static final long COUNT_MASK = (1L << COUNT_BITS) - 1;

    private final AtomicLong word = new AtomicLong();
    private long taken;

    int get() {
        return (int) (word.get() & COUNT_MASK);
    }

    void opened(long now) {
        word.addAndGet(1 - shiftedMicros(now));
    }

    void closed(long now) {
        word.addAndGet(shiftedMicros(now) - 1);
    }

    /** Returns the microseconds that all requests have been open since the last call. Only one thread may call this. */
    long takeMicros(long now) {
        long current = word.get();
        long total = (current & ~COUNT_MASK) + (current & COUNT_MASK) * shiftedMicros(now);
        // The total wraps around, but the difference of two totals is exact.
        long micros = (total - taken) >> COUNT_BITS;
        taken = total;
        return Math.max(0, micros);
    }

    private static long shiftedMicros(long nanos) {
        return (nanos / 1000) << COUNT_BITS;
    }
}
