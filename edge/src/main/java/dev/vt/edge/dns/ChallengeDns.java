package dev.vt.edge.dns;

import dev.vt.api.edge.EdgeCertificates.Zone;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The name server of the delegated zones, on UDP. One virtual thread per address answers queries; any thread may call the methods. */
public final class ChallengeDns implements AutoCloseable {
    public static final int PORT = 53;

    private static final Logger log = LoggerFactory.getLogger(ChallengeDns.class);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private record Listener(DatagramSocket socket, Thread thread) {
        /** The port is released only when the thread has left its receive call. */
        void close() {
            socket.close();
            try {
                thread.join(CLOSE_TIMEOUT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private final InetAddress listenAddress;
    private final int port;
    private final Map<InetAddress, Listener> listeners = new HashMap<>();
    private volatile List<Zone> zones = List.of();
    private String problem = "";
    private boolean closed;

    /** @param listenAddress the edge's {@code --listen-address} */
    public ChallengeDns(InetAddress listenAddress, int port) {
        this.listenAddress = listenAddress;
        this.port = port;
    }

    /** Returns once the zones are served on every address that can be bound. Without zones, the port is closed. */
    public synchronized void serve(List<Zone> next) {
        zones = closed ? List.of() : List.copyOf(next);
        Set<InetAddress> wanted = zones.isEmpty()
                ? Set.of()
                : ListenAddresses.of(
                        listenAddress,
                        zones.stream()
                                .flatMap(zone -> zone.addresses().stream())
                                .toList());
        listeners.forEach((address, listener) -> {
            if (!wanted.contains(address)) {
                listener.close();
            }
        });
        listeners.keySet().retainAll(wanted);
        List<String> failures = new ArrayList<>();
        if (wanted.isEmpty() && !zones.isEmpty()) {
            failures.add("this machine has neither an enrolled address nor a default route");
        }
        for (InetAddress address : wanted) {
            try {
                listen(address);
            } catch (IOException e) {
                failures.add("cannot listen on UDP port " + port + " of " + address.getHostAddress() + ": "
                        + e.getMessage());
            }
        }
        String now = String.join("; ", failures);
        if (!now.isEmpty() && !now.equals(problem)) {
            log.warn("DNS challenges are not served reason={}", now);
        }
        problem = now;
    }

    /** Retries the addresses that could not be bound, and returns the remaining problem by its code. */
    public synchronized Map<String, String> conditions() {
        if (!problem.isEmpty()) {
            serve(zones);
        }
        return problem.isEmpty() ? Map.of() : Map.of(Zone.PORT_UNAVAILABLE, problem);
    }

    private void listen(InetAddress address) throws IOException {
        if (listeners.containsKey(address)) {
            return;
        }
        DatagramSocket socket = new DatagramSocket((SocketAddress) null);
        try {
            // A successor binds the port before this process releases it.
            socket.setOption(StandardSocketOptions.SO_REUSEPORT, true);
            socket.bind(new InetSocketAddress(address, port));
        } catch (IOException e) {
            socket.close();
            throw e;
        }
        listeners.put(
                address,
                new Listener(socket, Thread.ofVirtual().name("edge-dns").start(() -> answer(socket))));
        log.info("serving DNS challenges address={} port={}", address.getHostAddress(), port);
    }

    private void answer(DatagramSocket socket) {
        byte[] buffer = new byte[ZoneAnswers.MAX_MESSAGE];
        while (!socket.isClosed()) {
            DatagramPacket query = new DatagramPacket(buffer, buffer.length);
            try {
                socket.receive(query);
                Optional<byte[]> response = ZoneAnswers.answer(zones, Arrays.copyOf(buffer, query.getLength()));
                if (response.isPresent()) {
                    socket.send(new DatagramPacket(response.get(), response.get().length, query.getSocketAddress()));
                }
            } catch (IOException | RuntimeException e) {
                // Any client can cause this, for example with the source port 0.
                log.debug("DNS query was not answered", e);
            }
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        serve(List.of());
    }
}
