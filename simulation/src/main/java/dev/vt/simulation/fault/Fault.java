package dev.vt.simulation.fault;

import java.time.Duration;

/** A temporary fault of one server. */
public sealed interface Fault {
    Target target();

    /**
     * SIGKILL. The server is restarted when the fault ends.
     *
     * @param withDatabase also kills its PostgreSQL, as a power failure does; otherwise that is asked to stop
     */
    record Kill9(Target target, boolean withDatabase) implements Fault {}

    /**
     * SIGSTOP, then SIGCONT.
     *
     * @param withDatabase true simulates a frozen machine, false a long garbage collection pause
     */
    record Pause(Target target, boolean withDatabase) implements Fault {}

    /** Drops all packets between it and the other servers. Clients can still reach it. */
    record Partition(Target target) implements Fault {}

    /** Drops packets in one direction between it and the other servers. */
    record OneWay(Target target, Direction direction) implements Fault {}

    /** The direction in which packets are dropped. */
    enum Direction {
        /** Incoming packets are dropped. */
        DEAF,
        /** Outgoing packets are dropped. */
        MUTE
    }

    /** The file system of its data directory is full. */
    record DiskFull(Target target) implements Fault {}

    /** Each file sync is delayed. */
    record SlowSync(Target target, Duration delay) implements Fault {}

    /** Its wall clock is shifted forwards or backwards. */
    record ClockSkew(Target target, Duration offset) implements Fault {}
}
