package dev.vt.edge.relay;

import dev.vt.edge.table.Door;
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
 * One poller, its listeners and its connections, all used by one platform thread. Others hand it tasks with
 * {@link #execute}.
 */
final class EventLoop implements Runnable {
    private static final Logger log = LoggerFactory.getLogger(EventLoop.class);
    private static final int EVENTS = 256;
    /** Connections are looked at once a second, a slice of them at a time, so that many of them delay nobody. */
    private static final int SLICES = 16;

    /** Several handshakes with the farthest node; the first SYN that is lost is sent again after a second. */
    private static final long SLOW_CONNECT = TimeUnit.MILLISECONDS.toNanos(300);

    /** The least time for a hello on a port with HTTP routes: a browser must survive the loss of a packet. */
    private static final long HTTP_HELLO = TimeUnit.SECONDS.toNanos(10);

    private static final long SLICE_PERIOD = TimeUnit.SECONDS.toNanos(1) / SLICES;

    private final Supplier<RelaySettings> settings;
    private final Supplier<RoutingTable> tables;
    private final ClientLimiter limiter;
    private final AtomicInteger openOnEdge;
    private final ConnectionObserver observer;
    private final Poller poller;
    private final StreamSockets sockets = new StreamSockets();
    private final NativeBuffer scratch = new NativeBuffer(Flow.MAX_HELD);
    private final Buffers buffers = new Buffers(Flow.MAX_HELD);
    private final Pipes pipes = new Pipes(sockets);
    private final ConnectionIds ids = new ConnectionIds();
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Map<Door, Listener> listeners = new HashMap<>();
    private final ArrayDeque<Connection> again = new ArrayDeque<>();
    private final Slots slots = new Slots();
    private final Deadlines hellos;
    private final Deadlines httpHellos;
    private final Deadlines connects;
    /** Of all connects that one client has waited for. */
    private final Deadlines allConnects;

    /** Of the same connects, long before they are given up. */
    private final Deadlines slowConnects;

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
            ConnectionObserver observer)
            throws ErrnoException {
        this.settings = settings;
        this.tables = tables;
        this.limiter = limiter;
        this.openOnEdge = openOnEdge;
        this.observer = observer;
        this.poller = new Poller(EVENTS);
        this.suspects = suspects;
        this.hellos = new Deadlines(() -> settings().times().hello().toNanos(), Connection::patienceEnded);
        this.httpHellos = new Deadlines(
                () -> Math.max(HTTP_HELLO, settings().times().hello().toNanos()), Connection::patienceEnded);
        this.connects = new Deadlines(() -> settings().times().connect().toNanos(), Connection::patienceEnded);
        this.allConnects = new Deadlines(() -> settings().times().connectAll().toNanos(), Connection::connectsEnded);
        this.slowConnects = new Deadlines(() -> SLOW_CONNECT, Connection::suspectBackend);
    }

    /** Runs a task on this loop, soon. */
    void execute(Runnable task) {
        tasks.add(task);
        poller.wakeup();
    }

    void stop() {
        stopped = true;
        poller.wakeup();
    }

    /** When the loop last came round; it does many times a second. */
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
            again.remove().goOn();
        }
        slots.reuse();
        runTasks();
        hellos.expire(now);
        httpHellos.expire(now);
        slowConnects.expire(now);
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
                        slowConnects.untilNext(now, connects.untilNext(now, hellos.untilNext(now, SLICE_PERIOD)))));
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
            log.error("event failed", e);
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

    // ---- listeners, by task

    void listen(Door door, int fd) {
        Listener listener = new Listener(this, door, fd);
        try {
            listener.register();
            listeners.put(door, listener);
        } catch (ErrnoException e) {
            log.error("listener could not be registered port={}", door, e);
            listener.close();
        }
    }

    void unlisten(Door door) {
        Listener listener = listeners.remove(door);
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

    /** Ends the connections of routes that were deleted (C5). */
    void resetEnded() {
        slots.forEach(0, 1, owner -> {
            if (owner instanceof Side side && side.isClient()) {
                side.connection().resetIfRouteEnded();
            }
        });
    }

    // ---- for connections and listeners of this loop

    /** @return the slot that events of this descriptor name */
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

    /** Call before closing the descriptor, which ends its events; those of this round are passed over. */
    void forget(int slot, int fd) {
        if (descriptorsShared) {
            forgetShared(slot, fd);
        } else {
            slots.free(slot);
        }
    }

    /** For a descriptor that another process has too: closing it would not end its events. */
    void forgetShared(int slot, int fd) {
        slots.free(slot);
        try {
            poller.remove(fd);
        } catch (ErrnoException e) {
            log.error("socket could not be removed from the poller", e);
        }
    }

    /** The connection is asked to go on after the others have had their turn. */
    void later(Connection connection) {
        again.add(connection);
    }

    void added() {
        openOnEdge.incrementAndGet();
    }

    /** @param limited whose share it was part of, null if nobody's */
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

    /** @param first whether the client has not waited for another backend before */
    void awaitConnect(Connection connection, int attempt, boolean first) {
        connects.add(connection, attempt, now);
        if (first) {
            allConnects.add(connection, Connection.ALL_CONNECTS, now);
        }
        slowConnects.add(connection, attempt, now);
    }

    /** A client waits for it; if too many are suspected already, this one is when the next client waits. */
    void suspect(InetSocketAddress backend) {
        suspects.offer(backend);
    }

    RoutingTable table() {
        return tables.get();
    }

    /** As they are now; they change with tables. */
    RelaySettings settings() {
        return settings.get();
    }

    ClientLimiter limiter() {
        return limiter;
    }

    ConnectionObserver observer() {
        return observer;
    }

    StreamSockets sockets() {
        return sockets;
    }

    /** For one read and the writes that follow at once. */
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

    /** Nanoseconds as of the start of this round. */
    long now() {
        return now;
    }

    long wallMillis() {
        return wallMillis;
    }
}
