package dev.vt.edge.table;

import java.util.concurrent.atomic.LongAdder;

/** A region that has backends, as this edge sees it. Shared by all loops and routes, and retained across tables. */
public final class Region {
    private final String name;
    private final LongAdder opened = new LongAdder();
    private volatile boolean remote;
    private volatile boolean silent;
    private volatile int place = Integer.MAX_VALUE;

    Region(String name) {
        this.name = name;
    }

    /** Returns the name; empty for the backends whose nodes have no region. */
    public String name() {
        return name;
    }

    /** Whether the edge is in another region. Nothing is remote to an edge that has no region. */
    public boolean isRemote() {
        return remote;
    }

    void setRemote(boolean remote) {
        this.remote = remote;
    }

    /** Whether this is a remote region whose backends have stopped answering probes. */
    public boolean isSilent() {
        return remote && silent;
    }

    /** Returns the preference for this region: 0 if it is local, and more the farther away it is. */
    public int rank() {
        return remote ? place : 0;
    }

    /** @param place among the remote regions, from 1 for the nearest */
    public void measured(int place, boolean silent) {
        this.place = place;
        this.silent = silent;
    }

    /** Returns the total number of connections or requests that were sent there. */
    public long opened() {
        return opened.sum();
    }

    void countOpened() {
        opened.increment();
    }
}
