package dev.vt.edge.relay;

import dev.vt.edge.handoff.ChallengeFiles;
import dev.vt.edge.table.Backend;
import dev.vt.edge.table.Endpoint;
import dev.vt.edge.table.RoutingTable;
import dev.vt.os.ErrnoException;
import dev.vt.os.NativeBuffer;
import dev.vt.os.Poller;
import dev.vt.os.StreamSockets;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An event loop: one poller with its listeners and connections, run by one platform thread. Other threads submit tasks
 * with {@link #execute}.
 */
final class EventLoop implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(EventLoop.class);
    private static final int EVENTS = 256;
    /** Connections are swept once a second, in this many slices, so that sweeping many of them adds no latency. */
    private static final int SLICES = 16;

    /** The minimum ClientHello timeout on a port with HTTP routes: a browser must survive the loss of a packet. */
    private static final long HTTP_HELLO = TimeUnit.SECONDS.toNanos(10);

    private static final long SLICE_PERIOD = TimeUnit.SECONDS.toNanos(1) / SLICES;

    private final Supplier<RelaySettings> settings;
    private final Supplier<RoutingTable> tables;
    private final ClientLimiter limiter;
    private final AtomicInteger openOnEdge;
    private final ConnectionObserver observer;
    private final ChallengeFiles challenges;
    private final Poller poller;
    private final StreamSockets sockets = new StreamSockets();
    private final NativeBuffer scratch = new NativeBuffer(Flow.MAX_HELD);
    private final Buffers buffers = new Buffers(Flow.MAX_HELD);
    private final Pipes pipes = new Pipes(sockets);
    private final ConnectionIds ids = new ConnectionIds();
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Map<Endpoint, Listener> listeners = new HashMap<>();
    private final ArrayDeque<Connection> again = new ArrayDeque<>();
    private final Slots slots = new Slots();
    private final Deadlines hellos;
    private final Deadlines httpHellos;
    private final Deadlines connects;
    /** Deadlines for all connect attempts of a connection together. */
    private final Deadlines allConnects;

    /** Early deadlines for single connects, which trigger a probe of the backend. */
    private final Deadlines slowConnects;

    private final Deadlines slowRemoteConnects;

    private final Queue<InetSocketAddress> suspects;
    /** Created with the first HTTP route. */
    private @Nullable HttpHandoff http;

    private long now = System.nanoTime();
    private long wallMillis = System.currentTimeMillis();
    private long nextSlice = now + SLICE_PERIOD;
    private int slice;
    private boolean descriptorsShared;
    private volatile boolean stopped;
    private volatile long lastTick = now;

    EventLoop(
            Supplier<RelaySettings> settings,
            Supplier<RoutingTable> tables,
            ClientLimiter limiter,
            AtomicInteger openOnEdge,
            Queue<InetSocketAddress> suspects,
            ConnectionObserver observer,
            ChallengeFiles challenges)
            throws ErrnoException {
        this.settings = settings;
        this.tables = tables;
        this.limiter = limiter;
        this.openOnEdge = openOnEdge;
        this.observer = observer;
        this.challenges = challenges;
        this.poller = new Poller(EVENTS);
        this.suspects = suspects;
        this.hellos = new Deadlines(() -> settings().times().hello().toNanos(), Connection::timedOut);
        this.httpHellos = new Deadlines(
                () -> Math.max(HTTP_HELLO, settings().times().hello().toNanos()), Connection::timedOut);
        this.connects = new Deadlines(() -> settings().times().connect().toNanos(), Connection::timedOut);
        this.allConnects =
                new Deadlines(() -> settings().times().connectAll().toNanos(), Connection::connectDeadlineExpired);
        this.slowConnects = new Deadlines(Backend.SLOW_CONNECT::toNanos, Connection::suspectBackend);
        this.slowRemoteConnects = new Deadlines(Backend.SLOW_REMOTE_CONNECT::toNanos, Connection::suspectBackend);
    }

    /** Queues a task to run on this loop. */
    void execute(Runnable task) {
        tasks.add(task);
        poller.wakeup();
    }

    void stop() {
        stopped = true;
        poller.wakeup();
    }

    /** Returns when the last iteration started. A healthy loop iterates many times a second. */
    long lastTick() {
        return lastTick;
    }

    @Override
    public void run() {
        try (poller) {
            while (!stopped) {
                tick();
            }
            runTasks();
            listeners.values().forEach(Listener::close);
            resetAll(EndReason.DRAIN);
            if (http != null) {
                http.disconnect();
            }
            pipes.close();
        } catch (ErrnoException e) {
            throw new UncheckedIOException("event loop failed", e);
        }
    }

    private void tick() throws ErrnoException {
        int n = poller.await(again.isEmpty() ? millisToWait() : 0);
        updateClock();
        for (int i = 0; i < n; i++) {
            int token = poller.token(i);
            if (token >= 0) {
                ready(slots.get(token), poller.ready(i));
            }
        }
        for (int turns = again.size(); turns > 0; turns--) {
            again.remove().resume();
        }
        slots.reuse();
        runTasks();
        hellos.expire(now);
        httpHellos.expire(now);
        slowConnects.expire(now);
        slowRemoteConnects.expire(now);
        connects.expire(now);
        allConnects.expire(now);
        if (now - nextSlice >= 0) {
            sweepSlice();
            nextSlice = now + SLICE_PERIOD;
        }
    }

    /** Rounded up, or the last millisecond before a deadline would be spent spinning. */
    private int millisToWait() {
        long nanos = Math.min(
                nextSlice - now,
                allConnects.untilNext(
                        now,
                        slowRemoteConnects.untilNext(
                                now,
                                slowConnects.untilNext(
                                        now, connects.untilNext(now, hellos.untilNext(now, SLICE_PERIOD))))));
        return (int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos + 999_999));
    }

    private void updateClock() {
        now = System.nanoTime();
        wallMillis = System.currentTimeMillis();
        lastTick = now;
    }

    private void ready(Object owner, int events) {
        try {
            switch (owner) {
                case Side side -> {
                    side.note(events);
                    side.connection().ready(side, events);
                }
                case Listener listener -> listener.accept();
                case HttpHandoff handoff -> handoff.ready(events);
                // An earlier event of this round has closed it.
                default -> log.trace("event for a closed socket");
            }
        } catch (RuntimeException e) {
            log.error("event handler failed", e);
        }
    }

    private void runTasks() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    private void sweepSlice() {
        slots.forEach(slice, SLICES, owner -> {
            if (owner instanceof Side side && side.isClient()) {
                side.connection().sweep(now);
            }
        });
        slice = (slice + 1) % SLICES;
        if (http != null) {
            http.expire(now);
            httpHellos.purge();
        }
        if (!isFull()) {
            listeners.values().forEach(listener -> listener.setAccepting(true));
        }
    }

    // ---- listeners; called through execute()

    void listen(Endpoint endpoint, int fd) {
        Listener listener = new Listener(this, endpoint, fd);
        try {
            listener.register();
            listeners.put(endpoint, listener);
        } catch (ErrnoException e) {
            log.error("listener could not be registered port={}", endpoint, e);
            listener.close();
        }
    }

    void unlisten(Endpoint endpoint) {
        Listener listener = listeners.remove(endpoint);
        if (listener != null) {
            listener.drain();
        }
    }

    void unlistenAll() {
        listeners.values().forEach(Listener::drain);
        listeners.clear();
    }

    void resetAll(EndReason reason) {
        slots.forEach(0, 1, owner -> {
            if (owner instanceof Side side) {
                side.connection().reset(reason);
            }
        });
        if (http != null) {
            http.resetAll(reason);
        }
    }

    void connectHttpProxy(String socketName) {
        try {
            http().connect(socketName);
        } catch (ErrnoException e) {
            throw new UncheckedIOException("connecting to the HTTP proxy failed", e);
        }
    }

    HttpHandoff http() {
        if (http == null) {
            http = new HttpHandoff(this);
        }
        return http;
    }

    /** Resets the connections of deleted routes that terminate their connections. */
    void resetEnded() {
        slots.forEach(0, 1, owner -> {
            if (owner instanceof Side side && side.isClient()) {
                side.connection().resetIfRouteEnded();
            }
        });
    }

    // ---- for connections and listeners of this loop

    /** @return the slot number that identifies this descriptor's events */
    int watch(Object owner, int fd, int interest) throws ErrnoException {
        int slot = slots.take(owner);
        try {
            poller.add(fd, interest, slot);
        } catch (ErrnoException e) {
            slots.free(slot);
            throw e;
        }
        return slot;
    }

    void rewatch(int fd, int interest, int slot) throws ErrnoException {
        poller.modify(fd, interest, slot);
    }

    /** Whether a child process may have duplicates of this loop's descriptors. */
    void setDescriptorsShared(boolean shared) {
        descriptorsShared = shared;
    }

    /**
     * Unregisters a descriptor. Call it before closing the descriptor; its remaining events in this iteration are
     * skipped.
     */
    void forget(int slot, int fd) {
        if (descriptorsShared) {
            forgetShared(slot, fd);
        } else {
            slots.free(slot);
        }
    }

    /** Unregisters a descriptor that another process also holds, for which closing alone would not stop the events. */
    void forgetShared(int slot, int fd) {
        slots.free(slot);
        try {
            poller.remove(fd);
        } catch (ErrnoException e) {
            log.error("socket could not be removed from the poller", e);
        }
    }

    /** Resumes the connection after the other ready connections have been served. */
    void later(Connection connection) {
        again.add(connection);
    }

    void added() {
        openOnEdge.incrementAndGet();
    }

    /** @param limited the client whose limit the connection counted against, or null */
    void removed(@Nullable InetAddress limited) {
        openOnEdge.decrementAndGet();
        if (limited != null) {
            limiter.closed(limited);
        }
    }

    boolean isFull() {
        return openOnEdge.get() >= settings().limits().edge();
    }

    void awaitHello(Connection connection, int attempt, boolean httpPort) {
        (httpPort ? httpHellos : hellos).add(connection, attempt, now);
    }

    /** @param first whether to start the deadline for all of the connection's attempts */
    void awaitConnect(Connection connection, Backend backend, int attempt, boolean first) {
        connects.add(connection, attempt, now);
        if (first) {
            allConnects.add(connection, Connection.ALL_CONNECTS, now);
        }
        (backend.region().isRemote() ? slowRemoteConnects : slowConnects).add(connection, attempt, now);
    }

    /**
     * Requests a probe of a slow backend. If the queue is full the request is dropped; the next slow connect repeats
     * it.
     */
    void suspect(InetSocketAddress backend) {
        suspects.offer(backend);
    }

    RoutingTable table() {
        return tables.get();
    }

    /** Returns the current settings, which can change with each table. */
    RelaySettings settings() {
        return settings.get();
    }

    ClientLimiter limiter() {
        return limiter;
    }

    ChallengeFiles challenges() {
        return challenges;
    }

    ConnectionObserver observer() {
        return observer;
    }

    StreamSockets sockets() {
        return sockets;
    }

    /** Returns the shared buffer. Its content is valid only for one read and the writes that immediately follow. */
    NativeBuffer scratch() {
        return scratch;
    }

    Buffers buffers() {
        return buffers;
    }

    Pipes pipes() {
        return pipes;
    }

    ConnectionIds ids() {
        return ids;
    }

    /** Returns {@link System#nanoTime} as of the start of this iteration. */
    long now() {
        return now;
    }

    long wallMillis() {
        return wallMillis;
    }
}
