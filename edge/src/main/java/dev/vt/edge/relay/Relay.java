package dev.vt.edge.relay;

import dev.vt.edge.handoff.ChallengeFiles;
import dev.vt.edge.table.Endpoint;
import dev.vt.edge.table.PortTable;
import dev.vt.edge.table.RoutingTable;
import dev.vt.os.ErrnoException;
import dev.vt.os.StreamSockets;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the event loops of an edge and manages their listeners. Tables must be applied by one thread at a time; all
 * other methods are thread-safe.
 */
public final class Relay implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Relay.class);
    private static final int BACKLOG = 4096;
    private static final int MAX_SUSPECTS = 256;
    /** The time allowed for a TCP handshake in progress to finish, including one lost packet. */
    private static final Duration HANDSHAKES = Duration.ofSeconds(1);

    /** The settings from the command line, before cluster settings are applied. */
    private final RelaySettings local;

    private volatile RelaySettings settings;
    private final ClientLimiter limiter;
    private final AtomicInteger open = new AtomicInteger();
    private final BlockingQueue<InetSocketAddress> suspects = new ArrayBlockingQueue<>(MAX_SUSPECTS);
    private final List<EventLoop> loops = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    /** One listening socket per endpoint. The loops own the sockets. */
    private final TreeMap<Endpoint, Integer> listening = new TreeMap<>();

    private final TreeMap<Endpoint, String> failed = new TreeMap<>();
    /** Used to open listeners. Guarded by this object's lock. */
    private final StreamSockets sockets = new StreamSockets();

    private final UdpRelay udp;

    private boolean draining;
    private boolean suspended;
    private boolean held;
    private volatile RoutingTable table = RoutingTable.EMPTY;

    public Relay(RelaySettings settings, ConnectionObserver observer) throws ErrnoException {
        this(settings, observer, new ChallengeFiles(null));
    }

    public Relay(RelaySettings settings, ConnectionObserver observer, ChallengeFiles challenges) throws ErrnoException {
        this.local = settings;
        this.udp = new UdpRelay(() -> this.settings, observer, UdpRelay.Bounds.STANDARD);
        this.settings = settings;
        this.limiter =
                new ClientLimiter(settings.limits().client(), settings.limits().clientPerSecond());
        for (int i = 0; i < settings.loops(); i++) {
            EventLoop loop =
                    new EventLoop(() -> this.settings, () -> table, limiter, open, suspects, observer, challenges);
            loops.add(loop);
            threads.add(Thread.ofPlatform().name("edge-loop-" + i).start(loop));
        }
    }

    /**
     * Activates a table: binds new ports, swaps the settings and the table, and closes ports that have no routes. Open
     * connections are unaffected, except those of deleted routes that terminate their connections.
     *
     * @return the ports that could not be bound; their routes are not served until {@link #retryBinds} succeeds
     */
    public synchronized Set<Integer> apply(RoutingTable next) {
        if (draining) {
            return failedPorts();
        }
        Map<Endpoint, List<Integer>> opened = new TreeMap<>();
        for (Endpoint endpoint : next.endpoints()) {
            if (!suspended && !held && !listening.containsKey(endpoint) && !isCovered(endpoint)) {
                opened.put(endpoint, bind(endpoint));
            }
        }
        settings = local.configured(next.settings());
        limiter.limit(settings.limits().client(), settings.limits().clientPerSecond());
        RoutingTable before = table;
        table = next;
        if (before.endDeletedRoutes(next)) {
            loops.forEach(loop -> loop.execute(loop::resetEnded));
        }
        // Accept only after the swap, because a loop looks up the route immediately.
        opened.forEach(this::serve);
        for (Endpoint endpoint : new HashSet<>(listening.keySet())) {
            if (next.at(endpoint) == null) {
                unlisten(endpoint);
            }
        }
        failed.keySet().retainAll(next.endpoints());
        udp.serve(suspended || held ? RoutingTable.EMPTY : next);
        return failedPorts();
    }

    /** An edge that listens on an IPv4 address has no second listener for shared IPv4. */
    private boolean isCovered(Endpoint endpoint) {
        return endpoint.isSharedIpv4() && local.listenAddress() instanceof Inet4Address;
    }

    private InetAddress addressOf(Endpoint endpoint) {
        InetAddress address = configuredAddress(endpoint);
        return address.isAnyLocalAddress() && endpoint.port() == HostAddresses.DNS_PORT
                ? HostAddresses.insteadOf(address)
                : address;
    }

    private InetAddress configuredAddress(Endpoint endpoint) {
        if (endpoint.isShared()) {
            return local.listenAddress();
        }
        boolean loopback = endpoint.isSharedIpv4() && local.listenAddress().isLoopbackAddress();
        return InetAddress.ofLiteral(loopback ? "127.0.0.1" : endpoint.address());
    }

    /** Connects every loop to an HTTP proxy process that has just started. */
    public void connectHttpProxy(String socketName) throws IOException, InterruptedException {
        onEveryLoop(loop -> loop.connectHttpProxy(socketName));
    }

    /** Creates a child process. */
    @FunctionalInterface
    public interface ProcessStart<T> {
        T start() throws IOException;
    }

    /**
     * Until it executes its program, a child has duplicates of all sockets. Closing one then does not end its events, which would reach
     * the next owner of its slot; so for that time the loops remove sockets from their pollers explicitly.
     */
    public <T> T startProcess(ProcessStart<T> process) throws IOException, InterruptedException {
        try {
            onEveryLoop(loop -> loop.setDescriptorsShared(true));
            return process.start();
        } finally {
            loops.forEach(loop -> loop.execute(() -> loop.setDescriptorsShared(false)));
        }
    }

    private void onEveryLoop(Consumer<EventLoop> task) throws IOException, InterruptedException {
        try {
            for (EventLoop loop : loops) {
                CompletableFuture.runAsync(() -> task.accept(loop), loop::execute)
                        .get(5, TimeUnit.SECONDS);
            }
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("event loop task failed: " + e, e);
        }
    }

    /** Whether the listeners were closed for a drain. */
    public synchronized boolean isClosedForDrain() {
        return suspended || (draining && listening.isEmpty());
    }

    /** Whether HTTP routes cannot be reached on this port over IPv6 or shared IPv4, because it is not bound or a raw route owns it. */
    public synchronized boolean isHttpPortFailed(int port) {
        return failed.containsKey(Endpoint.shared(port))
                || failed.containsKey(Endpoint.sharedIpv4(port))
                || table.at(Endpoint.shared(port)) instanceof PortTable.Tcp;
    }

    /** Whether the plain port of HTTP routes accepts connections, over IPv6 or IPv4. */
    public synchronized boolean servesPlainPort() {
        return Stream.of(Endpoint.shared(table.plainPort()), Endpoint.sharedIpv4(table.plainPort()))
                .anyMatch(endpoint ->
                        listening.containsKey(endpoint) && table.at(endpoint) instanceof PortTable.PlainHttp);
    }

    private void unlisten(Endpoint endpoint) {
        listening.remove(endpoint);
        loops.forEach(loop -> loop.execute(() -> loop.unlisten(endpoint)));
    }

    /** Accepts the queued connections and closes the listeners until {@link #resume}. Open connections continue. */
    public synchronized void suspend() {
        suspended = true;
        new HashSet<>(listening.keySet()).forEach(this::unlisten);
        failed.clear();
        udp.serve(RoutingTable.EMPTY);
    }

    /** Reopens the listeners of the active table. */
    public synchronized void resume() {
        suspended = false;
        apply(table);
    }

    /** Keeps the ports closed until {@link #release}, regardless of drains. Call it before the first table. */
    public synchronized void hold() {
        held = true;
    }

    public synchronized void release() {
        held = false;
        apply(table);
    }

    public synchronized boolean isHeld() {
        return held;
    }

    /** Resets all open connections. */
    public void resetAll() {
        loops.forEach(loop -> loop.execute(() -> loop.resetAll(EndReason.DRAIN)));
    }

    /**
     * Retries the binds that failed.
     *
     * @return the ports that still cannot be bound
     */
    public synchronized Set<Integer> retryBinds() {
        if (!draining) {
            for (Endpoint endpoint : new ArrayList<>(failed.keySet())) {
                serve(endpoint, bind(endpoint));
            }
            limiter.sweep(System.nanoTime());
        }
        return failedPorts();
    }

    /**
     * Opens one listening socket per loop; the kernel distributes connections among them.
     *
     * @return an empty list on failure
     */
    private List<Integer> bind(Endpoint endpoint) {
        List<Integer> fds = new ArrayList<>();
        try {
            for (int i = 0; i < loops.size(); i++) {
                int fd =
                        KeepAlive.listen(sockets, new InetSocketAddress(addressOf(endpoint), endpoint.port()), BACKLOG);
                fds.add(fd);
                // Connections inherit it.
                sockets.limitUnsent(fd, Side.MAX_UNSENT);
            }
        } catch (ErrnoException e) {
            if (failed.put(endpoint, String.valueOf(e.getMessage())) == null) {
                log.warn("port could not be bound port={}", endpoint, e);
            }
            fds.forEach(sockets::close);
            return List.of();
        }
        // Remove any steering program that a draining predecessor attached to this port.
        sockets.spread(fds.getFirst());
        listening.put(endpoint, fds.getFirst());
        if (failed.remove(endpoint) != null) {
            log.info("port bound after retry port={}", endpoint);
        }
        return fds;
    }

    /** Starts accepting on the sockets. */
    private void serve(Endpoint endpoint, List<Integer> fds) {
        for (int i = 0; i < fds.size(); i++) {
            EventLoop loop = loops.get(i);
            int fd = fds.get(i);
            loop.execute(() -> loop.listen(endpoint, fd));
        }
    }

    /** Returns the current settings, which can change with each table. */
    public RelaySettings settings() {
        return settings;
    }

    public RoutingTable table() {
        return table;
    }

    /** Returns the queue of backends that are slow to accept connections, for the prober to consume. */
    public BlockingQueue<InetSocketAddress> suspects() {
        return suspects;
    }

    /** Returns the bound ports on the shared address, sorted. */
    public synchronized List<Integer> boundPorts() {
        return listening.keySet().stream()
                .filter(Endpoint::isShared)
                .map(Endpoint::port)
                .toList();
    }

    /**
     * Returns the shared ports that could not be bound. A failure on an environment's dedicated address is only logged.
     */
    public synchronized Set<Integer> failedPorts() {
        return failed.keySet().stream()
                .filter(Endpoint::isShared)
                .map(Endpoint::port)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the ids of the L4 routes whose port could not be bound on one of the edge's own addresses. */
    public synchronized Set<String> unboundRoutes() {
        Set<String> ids = new HashSet<>(udp.unboundRoutes());
        for (Endpoint endpoint : failed.keySet()) {
            if ((endpoint.isShared() || endpoint.isSharedIpv4()) && table.at(endpoint) instanceof PortTable port) {
                port.byName().routes().forEach(route -> ids.add(route.id()));
            }
        }
        return ids;
    }

    public int openConnections() {
        return open.get();
    }

    /** Returns whether every loop has completed an iteration within the given time. */
    public boolean isTicking(Duration within) {
        long now = System.nanoTime();
        return loops.stream().allMatch(loop -> now - loop.lastTick() < within.toNanos());
    }

    /**
     * Waits for open connections to finish, after {@link #stopListening}. Those still open at the deadline are reset.
     *
     * @return the number of connections reset
     */
    public int drain(Duration limit) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (open.get() > 0 && System.nanoTime() - deadline < 0) {
            TimeUnit.MILLISECONDS.sleep(20);
        }
        int left = open.get();
        resetAll();
        return left;
    }

    /**
     * Steers new connections to a successor on the same ports, if there is one, while handshakes in progress finish
     * here. Then empties the accept queues and closes the listeners, so that no established connection is dropped (ADR
     * 31).
     *
     * @return the addresses of the closed listeners
     */
    public List<InetSocketAddress> stopListening() throws InterruptedException {
        synchronized (this) {
            draining = true;
            udp.serve(RoutingTable.EMPTY);
            listening.forEach((endpoint, fd) -> {
                try {
                    sockets.steerTo(fd, loops.size());
                } catch (ErrnoException e) {
                    log.warn("port cannot be handed over port={}", endpoint, e);
                }
            });
        }
        TimeUnit.NANOSECONDS.sleep(HANDSHAKES.toNanos());
        CountDownLatch closed = new CountDownLatch(loops.size());
        loops.forEach(loop -> loop.execute(() -> {
            loop.unlistenAll();
            closed.countDown();
        }));
        if (!closed.await(5, TimeUnit.SECONDS)) {
            log.error("an event loop did not close its listeners in time");
        }
        synchronized (this) {
            List<InetSocketAddress> released = listening.keySet().stream()
                    .map(endpoint -> new InetSocketAddress(addressOf(endpoint), endpoint.port()))
                    .toList();
            listening.clear();
            return released;
        }
    }

    @Override
    public void close() {
        udp.close();
        loops.forEach(EventLoop::stop);
        boolean interrupted = false;
        for (Thread thread : threads) {
            try {
                thread.join(Duration.ofSeconds(5));
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
