package dev.vt.overlay.mesh;

import dev.vt.overlay.address.Ipv6Prefix;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes each peer over the overlay and replies to peers' probes. {@link #answer} runs on one thread and {@link #ask}
 * on another; any thread may call the other methods. WireGuard authenticates source addresses, so the address
 * identifies the sender.
 */
final class MeshEcho implements AutoCloseable {
    static final int PORT = 7412;
    private static final Logger log = LoggerFactory.getLogger(MeshEcho.class);

    private final int port;
    private final DatagramChannel channel;
    private final RandomGenerator random;
    private final LongSupplier planCursor;
    private volatile Duration period = Duration.ofSeconds(5);
    private final Map<Ipv6Prefix, Probe> peers = new ConcurrentHashMap<>();

    /**
     * The probe state of one peer.
     *
     * @param pending the sequence number of the unanswered request; 0 if none
     */
    private record Probe(PeerHealth health, long pending, long lastCursor) {}

    /** @throws IOException if the address is not this host's, or the port is taken */
    MeshEcho(Ipv6Prefix own, int port, RandomGenerator random, LongSupplier planCursor) throws IOException {
        this.port = port;
        this.random = random;
        this.planCursor = planCursor;
        this.channel = DatagramChannel.open(StandardProtocolFamily.INET6);
        channel.bind(new InetSocketAddress(InetAddress.ofLiteral(own.address()), port));
    }

    /** @param every the interval between requests to one peer */
    void usePeers(Collection<Ipv6Prefix> addresses, Duration every) {
        period = every;
        peers.keySet().retainAll(addresses);
        addresses.forEach(address -> peers.putIfAbsent(address, new Probe(PeerHealth.NEW, 0, 0)));
    }

    PeerHealth health(Ipv6Prefix address) {
        Probe probe = peers.get(address);
        return probe == null ? PeerHealth.NEW : probe.health();
    }

    /** Returns the plan cursor that the peer last reported, or 0 if it has not replied yet. */
    long planCursor(Ipv6Prefix address) {
        Probe probe = peers.get(address);
        return probe == null ? 0 : probe.lastCursor();
    }

    /** Sends requests until interrupted. They are spread over the period, with ±20 % jitter. */
    void ask() throws InterruptedException {
        long sequence = 1;
        while (channel.isOpen()) {
            int count = Math.max(1, peers.size());
            for (Ipv6Prefix peer : peers.keySet()) {
                long number = sequence++;
                peers.computeIfPresent(
                        peer,
                        (address, probe) -> new Probe(
                                probe.pending() == 0
                                        ? probe.health()
                                        : probe.health().missed(),
                                number,
                                probe.lastCursor()));
                send(peer, new EchoPacket(EchoPacket.Kind.REQUEST, number, System.nanoTime(), planCursor.getAsLong()));
                Thread.sleep(spread(count));
            }
            if (peers.isEmpty()) {
                Thread.sleep(spread(1));
            }
        }
    }

    private Duration spread(int count) {
        return period.multipliedBy(800 + random.nextInt(401)).dividedBy(1000L * count);
    }

    private void send(Ipv6Prefix peer, EchoPacket packet) {
        try {
            channel.send(
                    ByteBuffer.wrap(packet.bytes()),
                    new InetSocketAddress(InetAddress.ofLiteral(peer.address()), port));
        } catch (ClosedChannelException e) {
            log.debug("echo closed", e);
        } catch (IOException e) {
            // There is no route or key yet. The next request counts this one as a miss.
            log.debug("echo not sent peer={}", peer, e);
        }
    }

    /** Receives and handles datagrams until closed or interrupted. */
    void answer() throws IOException {
        ByteBuffer buffer = ByteBuffer.allocateDirect(EchoPacket.BYTES + 1);
        while (true) {
            buffer.clear();
            SocketAddress from;
            try {
                from = channel.receive(buffer);
            } catch (AsynchronousCloseException e) {
                return;
            } catch (ClosedChannelException e) {
                return;
            }
            buffer.flip();
            if (from instanceof InetSocketAddress sender) {
                Ipv6Prefix peer = Ipv6Prefix.parse(sender.getAddress().getHostAddress());
                if (peers.containsKey(peer)) {
                    EchoPacket.parse(buffer).ifPresent(packet -> take(peer, packet));
                }
            }
        }
    }

    private void take(Ipv6Prefix peer, EchoPacket packet) {
        switch (packet.kind()) {
            case REQUEST -> send(peer, packet.answer(planCursor.getAsLong()));
            case REPLY -> {
                Duration rtt = Duration.ofNanos(System.nanoTime() - packet.sentNanos());
                peers.computeIfPresent(
                        peer,
                        (address, probe) -> probe.pending() == packet.sequence()
                                ? new Probe(probe.health().answered(rtt), 0, packet.planCursor())
                                : probe);
            }
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
