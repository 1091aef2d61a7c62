package dev.vt.distribution.command;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Returns unused heap to the system. Runs on its own daemon thread.
 *
 * <p>The serial collector shrinks the heap only in a full collection, and starts one only when the heap has reached its limit.
 * Without this class, garbage such as the 64 MiB of each password check would accumulate up to that limit. The launcher's options
 * decide how far the heap shrinks.
 */
final class HeapTrimmer {
    private static final Duration PERIOD = Duration.ofSeconds(20);
    /** A tenth of a core. More clients of a busier role would notice the pause, so its heap may grow further. */
    private static final Duration QUIET_CPU_TIME = PERIOD.dividedBy(10);

    private static final long QUIET_GROWTH_BYTES = 12 << 20;
    private static final long BUSY_GROWTH_BYTES = 128 << 20;

    private long smallestHeap;
    private Duration lastCpuTime = Duration.ZERO;

    static void start() {
        HeapTrimmer trimmer = new HeapTrimmer();
        Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().name("heap-trimmer").daemon().factory())
                .scheduleWithFixedDelay(trimmer::check, PERIOD.toSeconds(), PERIOD.toSeconds(), TimeUnit.SECONDS);
    }

    private void check() {
        Runtime runtime = Runtime.getRuntime();
        Duration cpuTime = ProcessHandle.current().info().totalCpuDuration().orElse(lastCpuTime);
        if (isDue(runtime.totalMemory(), cpuTime)) {
            System.gc();
            trimmedTo(runtime.totalMemory());
        }
    }

    /** Takes the sample of one period. */
    boolean isDue(long heapBytes, Duration cpuTime) {
        boolean quiet = cpuTime.minus(lastCpuTime).compareTo(QUIET_CPU_TIME) < 0;
        lastCpuTime = cpuTime;
        smallestHeap = Math.min(smallestHeap, heapBytes);
        long allowed =
                quiet ? Math.max(QUIET_GROWTH_BYTES, smallestHeap / 4) : Math.max(BUSY_GROWTH_BYTES, smallestHeap);
        return heapBytes - smallestHeap >= allowed;
    }

    void trimmedTo(long heapBytes) {
        smallestHeap = heapBytes;
    }
}
