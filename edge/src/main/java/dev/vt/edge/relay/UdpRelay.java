package dev.vt.edge.relay;

import dev.vt.edge.relay.UdpFlows.Client;
import dev.vt.edge.relay.UdpFlows.UdpFlow;
import dev.vt.edge.table.Backend;
import dev.vt.edge.table.Endpoint;
import dev.vt.edge.table.PortTable;
import dev.vt.edge.table.Route;
import dev.vt.edge.table.RoutingTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Relays the datagrams of UDP routes on one thread; any thread may call the methods. Nothing is queued: a datagram that cannot be sent
 * immediately is dropped. So is an empty one from a client, which a connected channel cannot send.
 */
final class UdpRelay implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(UdpRelay.class);
    private static final int BATCH = 32;
    private static final int SWEEPS_PER_ADDRESS_SCAN = 10;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    /**
     * @param flows on the whole edge; each takes one of the host's 28,000 ephemeral ports
     * @param sweep the interval at which idle flows are closed and failed binds are retried
     */
    record Bounds(int flows, Duration idle, Duration sweep) {
        static final Bounds STANDARD = new Bounds(16_384, Duration.ofSeconds(60), Duration.ofSeconds(1));
    }

    private final Supplier<RelaySettings> settings;
    private final ConnectionObserver observer;
    private final Bounds bounds;
    private final Selector selector;
    private final Thread thread;
    /** Fair, so that a flood cannot delay a table. */
    private final Lock lock = new ReentrantLock(true);
    /** Separate from that of TCP, because a forged source address must not lock its owner out of other routes. */
    private final ClientLimiter limiter = new ClientLimiter(Integer.MAX_VALUE, Integer.MAX_VALUE);

    private final ByteBuffer datagram = ByteBuffer.allocateDirect(1 << 16);
    private final UdpListeners listeners = new UdpListeners();
    private final UdpFlows flows;
    private Map<Endpoint, Route> routes = Map.of();
    private long sweptAt = System.nanoTime();
    private long sweeps;
    private volatile Set<String> unbound = Set.of();
    private volatile boolean closed;

    UdpRelay(Supplier<RelaySettings> settings, ConnectionObserver observer, Bounds bounds) {
        this.settings = settings;
        this.observer = observer;
        this.bounds = bounds;
        this.flows = new UdpFlows(bounds.flows());
        try {
            this.selector = Selector.open();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create the UDP selector", e);
        }
        this.thread = Thread.ofPlatform().name("edge-udp").daemon().start(this::run);
    }

    /** Binds the table's UDP ports, closes the others, and ends the flows whose route or backend it lacks. */
    void serve(RoutingTable table) {
        Map<Endpoint, Route> next = new HashMap<>();
        table.ports().forEach((endpoint, port) -> {
            if (port instanceof PortTable.Udp udp) {
                next.put(endpoint, udp.route());
            }
        });
        lock.lock();
        try {
            if (routes.isEmpty() && !next.isEmpty()) {
                listeners.readHostAddresses();
            }
            if (!closed && !next.equals(routes)) {
                routes = next;
                reconcile(System.nanoTime());
                // A closed socket keeps its port until the next selection.
                selector.wakeup().selectNow();
            }
        } catch (IOException e) {
            log.warn("closed UDP ports were not released yet", e);
        } finally {
            lock.unlock();
        }
    }

    Set<String> unboundRoutes() {
        return unbound;
    }

    private void reconcile(long now) {
        unbound = listeners.reconcile(routes, settings.get().listenAddress(), selector);
        flows.removeIf(flow -> now - flow.lastUsed > bounds.idle().toNanos() || !isRouted(flow));
        limiter.limit(Integer.MAX_VALUE, settings.get().limits().clientPerSecond());
        limiter.sweep(now);
    }

    private boolean isRouted(UdpFlow flow) {
        return flow.client.listener().keyFor(selector) instanceof SelectionKey key
                && key.isValid()
                && key.attachment() instanceof Route route
                && route.id().equals(flow.route.id())
                && route.backends().stream()
                        .anyMatch(backend -> backend.address().equals(flow.backend.address()));
    }

    private void run() {
        try (selector) {
            while (!closed) {
                selector.select(bounds.sweep().toMillis());
                step(System.nanoTime());
            }
        } catch (IOException e) {
            log.error("UDP relay stopped", e);
        }
    }

    private void step(long now) {
        lock.lock();
        try {
            for (SelectionKey key : selector.selectedKeys()) {
                if (key.isValid() && key.attachment() instanceof Route route) {
                    fromClients((DatagramChannel) key.channel(), route, now);
                } else if (key.isValid() && key.attachment() instanceof UdpFlow flow) {
                    fromBackend(flow);
                }
            }
            if (!routes.isEmpty() && now - sweptAt >= bounds.sweep().toNanos()) {
                sweptAt = now;
                if (++sweeps % SWEEPS_PER_ADDRESS_SCAN == 0) {
                    listeners.readHostAddresses();
                }
                reconcile(now);
            }
        } catch (RuntimeException e) {
            log.error("UDP relay failed", e);
        } finally {
            selector.selectedKeys().clear();
            lock.unlock();
        }
    }

    private void fromClients(DatagramChannel listener, Route route, long now) {
        try {
            for (int i = 0; i < BATCH && listener.receive(datagram.clear()) instanceof InetSocketAddress from; i++) {
                Client client = new Client(listener, from);
                UdpFlow known = flows.find(route, client);
                UdpFlow flow = known != null ? known : open(client, route, now);
                if (flow != null) {
                    toBackend(flow, now);
                }
            }
        } catch (IOException e) {
            observer.refused(route.port(), EndReason.CONNECT_FAILED);
            log.debug("UDP flow could not be opened route={}", route.id(), e);
        }
    }

    private @Nullable UdpFlow open(Client client, Route route, long now) throws IOException {
        if (!limiter.tryOpen(client.address().getAddress(), now)) {
            observer.refused(route.port(), EndReason.LIMIT_CLIENT);
            return null;
        }
        // Only the rate is limited: a resolver uses a new port for each query.
        limiter.closed(client.address().getAddress());
        List<Backend> candidates = route.candidates(now, 1);
        if (candidates.isEmpty()) {
            observer.refused(route.port(), EndReason.NO_BACKEND);
            return null;
        }
        UdpFlow flow = new UdpFlow(client, route, candidates.getFirst(), DatagramChannel.open());
        try {
            flow.upstream.configureBlocking(false);
            flow.upstream.connect(flow.backend.address()).register(selector, SelectionKey.OP_READ, flow);
        } catch (IOException e) {
            flow.upstream.close();
            throw e;
        }
        flows.add(flow, Math.min(route.maxConnections(), settings.get().limits().route()), now);
        return flow;
    }

    private void toBackend(UdpFlow flow, long now) {
        try {
            flow.upstream.write(datagram.flip());
            flows.touch(flow, now);
        } catch (IOException unreachable) {
            flows.remove(flow);
        }
    }

    /** Replies do not keep a flow open, so a forged datagram cannot start an endless stream. */
    private void fromBackend(UdpFlow flow) {
        try {
            for (int i = 0; i < BATCH && flow.upstream.receive(datagram.clear()) != null; i++) {
                flow.client.listener().send(datagram.flip(), flow.client.address());
            }
        } catch (IOException unreachable) {
            // The client's next datagram selects a backend again.
            flows.remove(flow);
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            serve(RoutingTable.EMPTY);
            closed = true;
        } finally {
            lock.unlock();
        }
        selector.wakeup();
        try {
            thread.join(CLOSE_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
