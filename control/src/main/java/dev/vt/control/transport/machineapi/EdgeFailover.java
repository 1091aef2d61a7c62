package dev.vt.control.transport.machineapi;

import dev.vt.api.proto.EdgeHello;
import dev.vt.api.proto.FromEdge;
import dev.vt.api.proto.Ping;
import dev.vt.api.proto.ServerList;
import dev.vt.api.proto.ToEdge;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends one edge what it needs to fail over: pings, whose absence shows that this server is lost, and the addresses of the
 * other servers. Used by the stream's thread. Pings have their own thread, so that a slow query or append does not delay them.
 */
final class EdgeFailover {
    private static final Logger log = LoggerFactory.getLogger(EdgeFailover.class);
    private static final Duration PING_PERIOD = Duration.ofMillis(250);
    /** Longer than an election. A server that has had no leader for this long may be cut off, and its tables outdated. */
    private static final Duration MAX_LEADERLESS = Duration.ofSeconds(5);

    private static final ToEdge PING =
            ToEdge.newBuilder().setPing(Ping.getDefaultInstance()).build();

    private final EdgeHello hello;
    private final DuplexStream<FromEdge, ToEdge> stream;
    private final StreamSender<ToEdge> sender;
    private final Supplier<ServerList> servers;
    private final BooleanSupplier hasLeader;
    private @Nullable ServerList sent;

    EdgeFailover(
            EdgeHello hello,
            DuplexStream<FromEdge, ToEdge> stream,
            StreamSender<ToEdge> sender,
            Supplier<ServerList> servers,
            BooleanSupplier hasLeader) {
        this.hasLeader = hasLeader;
        this.hello = hello;
        this.stream = stream;
        this.sender = sender;
        this.servers = servers;
    }

    /** Sends the server list, and pings until the stream ends. */
    void start() {
        if (hello.getTakesPings()) {
            Thread.ofVirtual().name("pings-" + hello.getEdgeId()).start(this::ping);
        }
        sendServers();
    }

    /** Sends the server list if it has changed. */
    void sendServers() {
        if (!hello.getTakesServers()) {
            return;
        }
        try {
            ServerList current = servers.get();
            if (!current.equals(sent)) {
                sent = current;
                sender.offer(ToEdge.newBuilder().setServers(current).build());
            }
        } catch (RuntimeException e) {
            log.warn("cannot read the server list, retrying at the next heartbeat edge={}", hello.getEdgeId(), e);
        }
    }

    private void ping() {
        try {
            long ledAt = System.nanoTime();
            while (stream.isOpen()) {
                long now = System.nanoTime();
                ledAt = hasLeader.getAsBoolean() ? now : ledAt;
                if (now - ledAt < MAX_LEADERLESS.toNanos() && stream.isReady()) {
                    stream.send(PING);
                }
                Thread.sleep(PING_PERIOD);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
