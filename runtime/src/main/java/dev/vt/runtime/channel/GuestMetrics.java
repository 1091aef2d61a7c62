package dev.vt.runtime.channel;

/**
 * The metrics that init reports every 15 s.
 *
 * @param memoryTotalBytes as seen by the guest's kernel
 * @param memoryAvailableBytes {@code MemAvailable}
 * @param cpuMillis busy CPU time since boot
 * @param processes the number of processes in the guest
 * @param logEmitted the number of log records since boot
 * @param logDropped how many of them were dropped from the ring buffer before the host read them
 */
public record GuestMetrics(
        long uptimeMs,
        long memoryTotalBytes,
        long memoryAvailableBytes,
        long cpuMillis,
        int processes,
        long logEmitted,
        long logDropped) {}
