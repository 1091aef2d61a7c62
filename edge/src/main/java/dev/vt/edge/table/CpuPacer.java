package dev.vt.edge.table;

import java.util.concurrent.locks.LockSupport;

/**
 * Inserts short pauses into long computations, so that they do not monopolize a core. The kernel may run a busy thread
 * until its next tick, up to 4 ms later; with pauses, a connection waits at most 0.1 ms. One instance per task, used by
 * one thread.
 */
public final class CpuPacer {
    private static final long WORK = 100_000;
    private static final long REST = 50_000;

    private long restedAt = System.nanoTime();

    /** Pauses if the time slice is used up. Call it between small steps. */
    public void step() {
        if (System.nanoTime() - restedAt >= WORK) {
            LockSupport.parkNanos(REST);
            restedAt = System.nanoTime();
        }
    }
}
