package dev.vt.control.transport.machineapi;

import dev.vt.api.proto.EdgeHello;
import dev.vt.api.proto.FromEdge;
import dev.vt.api.proto.Ping;
import dev.vt.api.proto.ServerList;
import dev.vt.api.proto.ToEdge;
import java.time.Duration;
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
    private static final ToEdge PING =
            ToEdge.newBuilder().setPing(Ping.getDefaultInstance()).build();

    private final EdgeHello hello;
    private final DuplexStream<FromEdge, ToEdge> stream;
    private final StreamSender<ToEdge> sender;
    private final Supplier<ServerList> servers;
    private @Nullable ServerList sent;

    EdgeFailover(
            EdgeHello hello,
            DuplexStream<FromEdge, ToEdge> stream,
            StreamSender<ToEdge> sender,
            Supplier<ServerList> servers) {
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
            while (stream.isOpen()) {
                if (stream.isReady()) {
                    stream.send(PING);
                }
                Thread.sleep(PING_PERIOD);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
