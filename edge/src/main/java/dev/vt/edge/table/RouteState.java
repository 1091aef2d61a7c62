package dev.vt.edge.table;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** The counters of one route. Shared by all loops, and retained across tables. */
public final class RouteState {
    private final AtomicLong turn = new AtomicLong();
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicLong opened = new AtomicLong();
    private final AtomicLong connectFailures = new AtomicLong();

    private volatile boolean ended;
    /**
     * The number of routes with this id: briefly two while one replaces the other. Used by the thread that compiles
     * tables.
     */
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

    /** Marks the route deleted. It then admits no connection, not even one that was accepted earlier. */
    public void end() {
        ended = true;
    }

    public boolean hasEnded() {
        return ended;
    }

    long takeTurn() {
        return turn.getAndIncrement();
    }

    public int open() {
        return open.get();
    }

    /**
     * Counts a new connection.
     *
     * @return false, without counting it, if the limit is reached
     */
    public boolean tryOpen(int max) {
        if (open.incrementAndGet() <= max) {
            opened.incrementAndGet();
            return true;
        }
        open.decrementAndGet();
        return false;
    }

    /** Returns the total number of connections since the route was added. */
    public long opened() {
        return opened.get();
    }

    /** Returns the total number of failed backend connects since the route was added. */
    public long connectFailures() {
        return connectFailures.get();
    }

    void connectFailed() {
        connectFailures.incrementAndGet();
    }

    public void closed() {
        open.decrementAndGet();
    }
}
