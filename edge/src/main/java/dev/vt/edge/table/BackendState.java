package dev.vt.edge.table;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;

/** The recent health of one backend address. Shared by all loops and routes, and retained across tables. */
public final class BackendState {
    private static final int RISE = 2;
    /**
     * Caps the exponential backoff: 600 s, the maximum initial ejection time, times 2^12 exceeds any configured maximum
     * and cannot overflow.
     */
    private static final int MAX_DOUBLINGS = 12;

    private static final long WINDOW = Duration.ofSeconds(10).toNanos();

    private final OpenCount open = new OpenCount();
    private final AtomicLong opened = new AtomicLong();
    /** The times of recent failures, newest first. */
    private long[] failures = new long[Ejection.STANDARD.failures()];

    private int failureCount;
    /** The number of ejections since the last successful connect. */
    private int ejections;

    private volatile boolean ejected;
    private volatile long ejectedUntil;
    private int probesInRow;
    private volatile boolean unreachable;
    /** The number of routes that refer to this backend. Used by the thread that compiles tables. */
    private int references;

    /**
     * Adjusts the reference count.
     *
     * @return whether any reference remains
     */
    boolean addReferences(int delta) {
        references += delta;
        return references > 0;
    }

    /** Returns the number of open connections from this edge. */
    public int open() {
        return open.get();
    }

    public void opened() {
        open.opened(System.nanoTime());
        opened.incrementAndGet();
    }

    /** Returns the number of connections or requests since the last call. */
    long takeOpened() {
        return opened.getAndSet(0);
    }

    /** See {@link OpenCount#takeMicros}. */
    long takeOpenMicros(long now) {
        return open.takeMicros(now);
    }

    public void closed() {
        open.closed(System.nanoTime());
    }

    public boolean isEjected(long now) {
        return ejected && now - ejectedUntil < 0;
    }

    /** Returns whether the backend is ejected or unreachable, so that other backends are preferred. */
    public boolean isOut(long now) {
        return unreachable || isEjected(now);
    }

    /** Returns whether the backend fails its probes. */
    public boolean isUnreachable() {
        return unreachable;
    }

    /**
     * Records a probe result. Two consecutive successes mark the backend reachable again.
     *
     * @param fall the number of consecutive failures that mark it unreachable
     * @return whether this result changed its state
     */
    public synchronized boolean probed(boolean reached, int fall) {
        probesInRow = reached == unreachable ? probesInRow + 1 : 0;
        if (probesInRow < (unreachable ? RISE : fall)) {
            return false;
        }
        unreachable = !unreachable;
        probesInRow = 0;
        return true;
    }

    public synchronized void forgetProbes() {
        unreachable = false;
        probesInRow = 0;
    }

    public void connected() {
        if (failureCount > 0 || ejected) {
            clearFailures();
        }
    }

    private synchronized void clearFailures() {
        failureCount = 0;
        ejected = false;
        ejections = 0;
    }

    /**
     * Records a failed connect.
     *
     * @return whether the failures within the window have reached the ejection threshold
     */
    synchronized boolean failed(long now, Ejection policy) {
        int threshold = policy.failures();
        if (failures.length != threshold) {
            failures = Arrays.copyOf(failures, threshold);
            failureCount = Math.min(failureCount, threshold);
        }
        System.arraycopy(failures, 0, failures, 1, threshold - 1);
        failures[0] = now;
        failureCount = Math.min(failureCount + 1, threshold);
        return failureCount == threshold && now - failures[threshold - 1] <= WINDOW;
    }

    synchronized void eject(long now, Ejection policy) {
        long time = policy.first().toNanos() << Math.min(ejections, MAX_DOUBLINGS);
        ejectedUntil = now + Math.min(time, policy.longest().toNanos());
        ejected = true;
        failureCount = 0;
        ejections++;
    }
}
