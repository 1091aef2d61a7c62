package dev.vt.edge.plane;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Measures how long the followed server has been silent, and decides when to leave it. Times are values of
 * {@link System#nanoTime}. Used by the follower's thread.
 */
final class ServerSilence {
    /** The interval between calls of {@link #observe}, and between a server's pings. */
    static final Duration TICK = Duration.ofMillis(250);
    /** Shorter than the 2 s between an instance's removal from the tables and its stop signal. */
    private static final Duration LIMIT = Duration.ofMillis(1250);
    /** For an edge with a region, whose server may be far away: it outlasts two retransmissions at a round trip of 150 ms. */
    private static final Duration WIDE_AREA_LIMIT = Duration.ofMillis(1750);
    /** Applies for a while after a failover, so that overloaded servers or a lossy network cause no reconnect storm. */
    private static final Duration RELAXED_LIMIT = Duration.ofSeconds(10);

    private static final Duration RELAXED_FOR = Duration.ofSeconds(30);

    private long observedAt;
    private long silentNanos;
    private OptionalLong leftAt = OptionalLong.empty();

    /** @param heard whether a message has arrived since the last call, or the stream is new */
    void observe(boolean heard, long now) {
        // A longer gap is a pause of this process, which says nothing about the server.
        silentNanos = heard ? 0 : silentNanos + Math.min(now - observedAt, 2 * TICK.toNanos());
        observedAt = now;
    }

    boolean exceeds(Duration limit) {
        return silentNanos >= limit.toNanos();
    }

    /** Returns whether to leave a server that should be sending pings. If so, the next server gets more time. */
    boolean giveUp(boolean wideArea) {
        boolean relaxed = leftAt.isPresent() && observedAt - leftAt.getAsLong() < RELAXED_FOR.toNanos();
        if (!exceeds(relaxed ? RELAXED_LIMIT : wideArea ? WIDE_AREA_LIMIT : LIMIT)) {
            return false;
        }
        leftAt = OptionalLong.of(observedAt);
        return true;
    }
}
