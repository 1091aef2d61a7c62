package dev.vt.runtime;

import java.time.Duration;

/**
 * How long the drivers wait for a VMM or a guest that is still alive. The limits suit an overloaded or nested host, and
 * delay only the detection of a hang: a VMM that exits closes its sockets, which ends every wait immediately.
 */
public final class Timeouts {
    /** For a VMM to start or to answer a command. QEMU answers none while it waits for a disk or a starved vCPU. */
    public static final Duration VMM = Duration.ofMinutes(2);

    /** For a killed VMM to exit. The kernel first frees its memory and completes its disk requests. */
    public static final Duration EXIT = Duration.ofSeconds(30);

    /** For a guest without a workload to boot or to answer: that of a self-test, a base snapshot or a standby VM. */
    public static final Duration GUEST = Duration.ofMinutes(3);

    private static final long MIN_BYTES_PER_SECOND = 5L << 20;

    private Timeouts() {}

    /** Returns the limit for saving or restoring this much guest memory. */
    public static Duration memoryCopy(long bytes) {
        return VMM.plusSeconds(bytes / MIN_BYTES_PER_SECOND);
    }
}
