package dev.vt.gossip;

/**
 * The timers of the failure detector.
 *
 * @param intervalMs the time between pings; what the timeout leaves of it is for the indirect pings
 * @param timeoutMs the timeout of a direct ping
 * @param suspicionFactor a suspicion lasts this factor × ⌈log2(members + 1)⌉ intervals
 */
public record PingTiming(int intervalMs, int timeoutMs, int suspicionFactor) {
    /**
     * A suspicion lasts 3 to 6 s for up to 255 members, or 3.6 to 9.6 s on a wide-area network.
     *
     * @param poolSize the number of enrolled servers and nodes
     * @param wideArea whether the pool spans regions; a direct ping then has time for three attempts at a round trip of 150 ms
     */
    public static PingTiming of(int poolSize, boolean wideArea) {
        return wideArea
                ? new PingTiming(1200, 600, poolSize < 4 ? 2 : 1)
                : new PingTiming(750, 375, poolSize < 8 ? 2 : 1);
    }
}
