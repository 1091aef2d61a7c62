package dev.vt.edge.table;

import java.net.InetSocketAddress;
import java.time.Duration;

/**
 * One ready instance behind a route.
 *
 * @param sleeps whether it may be asleep. A connect may then be slow, and a probe would wake it.
 */
public record Backend(String instanceId, InetSocketAddress address, BackendState state, boolean sleeps, Region region) {
    /** A connect that takes longer triggers a probe. It is several round trips, but less than the second after which a lost SYN is repeated. */
    public static final Duration SLOW_CONNECT = Duration.ofMillis(300);

    /** The same for a backend in another region. */
    public static final Duration SLOW_REMOTE_CONNECT = Duration.ofMillis(700);

    /** Counts a new connection or request. */
    public void opened() {
        state.opened();
        region.countOpened();
    }
}
