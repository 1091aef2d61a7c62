package dev.vt.control.cluster.membership;

import dev.vt.control.framework.resource.LogWatch;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.EventFilter;
import dev.vt.eventlog.EventReader;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks, on every server, which servers have left the cluster. A {@link LogWatch} maintains an in-memory map, because
 * a TLS handshake must not wait for the database.
 *
 * <p>Ids are never reused, so a stale map only admits a removed server slightly longer. Unknown servers are not
 * refused, because a lagging server must accept a leader that it does not know yet.
 */
public final class Departures implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Departures.class);

    /** The description with which the gRPC port refuses a server that has left or was removed. */
    public static final String REFUSAL = "forbidden: the server was removed from the cluster";

    private final Servers servers;
    private final LogWatch watch;
    private final String self;
    private volatile Map<String, String> gone = Map.of();
    private volatile boolean refused;

    public Departures(StateReader state, EventReader events, String self) {
        this.servers = new Servers(state);
        this.watch = new LogWatch("departures", events, EventFilter.type("server.left"), this::refresh);
        this.self = self;
    }

    /** Loads the departed servers and starts following changes. Call it once, after the store is open. */
    public void start() {
        watch.start();
    }

    public boolean isGone(String serverId) {
        return gone.containsKey(serverId);
    }

    /**
     * Returns why this server is no longer a member ({@code left}, {@code removed} or {@code failed}), or empty while
     * it is one.
     */
    public Optional<String> ofSelf() {
        return Optional.ofNullable(gone.get(self)).or(() -> refused ? Optional.of("removed") : Optional.empty());
    }

    /** Records a {@link #REFUSAL} by another server. A server that was removed while it was down never receives that event. */
    public void markRefused() {
        if (ofSelf().isEmpty()) {
            log.error(
                    "this server was removed from the cluster; it must join again with an empty data directory server={}",
                    self);
        }
        refused = true;
    }

    private void refresh() {
        boolean before = isGone(self);
        gone = servers.gone();
        if (isGone(self) && !before) {
            log.warn("this server is no longer a member of the cluster server={} reason={}", self, gone.get(self));
        }
    }

    @Override
    public void close() {
        watch.close();
    }
}
