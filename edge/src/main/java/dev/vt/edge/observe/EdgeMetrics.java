package dev.vt.edge.observe;

import dev.vt.edge.relay.ConnectionObserver;
import dev.vt.edge.relay.ConnectionRecord;
import dev.vt.edge.relay.EndReason;
import dev.vt.edge.relay.HelloKind;
import dev.vt.edge.relay.Relay;
import dev.vt.edge.table.Route;
import dev.vt.edge.table.RoutingTable;
import dev.vt.telemetry.Exposition;
import dev.vt.telemetry.Histogram;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Collects connection metrics and renders them for Prometheus. Thread-safe. */
public final class EdgeMetrics implements ConnectionObserver {
    /** Only this many routes, the busiest, get their own metric series. */
    private static final int MAX_ROUTE_SERIES = 1000;

    private final Map<Integer, Port> ports = new ConcurrentHashMap<>();
    private final Histogram connects = new Histogram();
    private final LongAdder refusedConnects = new LongAdder();
    private final LongAdder timedOutConnects = new LongAdder();
    private final Map<HelloKind, LongAdder> hellos = new EnumMap<>(HelloKind.class);
    private final Histogram applied = new Histogram();
    private final Histogram refused = new Histogram();
    private final LongAdder receivedBytes = new LongAdder();
    private final LongAdder sentBytes = new LongAdder();
    private volatile long appliedAt = System.nanoTime();

    /** Counters of one listener. */
    private static final class Port {
        private final LongAdder opened = new LongAdder();
        private final LongAdder closed = new LongAdder();
        private final EnumMap<EndReason, LongAdder> ended = new EnumMap<>(EndReason.class);

        Port() {
            for (EndReason reason : EndReason.values()) {
                ended.put(reason, new LongAdder());
            }
        }

        void count(EndReason reason) {
            LongAdder counter = ended.get(reason);
            if (counter != null) {
                counter.increment();
            }
        }
    }

    public EdgeMetrics() {
        for (HelloKind kind : HelloKind.values()) {
            hellos.put(kind, new LongAdder());
        }
    }

    @Override
    public void sniffed(HelloKind hello) {
        LongAdder counter = hellos.get(hello);
        if (counter != null) {
            counter.increment();
        }
    }

    @Override
    public void accepted(int port) {
        port(port).opened.increment();
    }

    @Override
    public void refused(int port, EndReason reason) {
        port(port).count(reason);
    }

    @Override
    public void connected(long nanos) {
        connects.record(nanos);
    }

    @Override
    public void connectFailed(boolean timeout) {
        (timeout ? timedOutConnects : refusedConnects).increment();
    }

    @Override
    public void ended(ConnectionRecord connection) {
        Port port = port(connection.port());
        port.closed.increment();
        port.count(connection.end());
        receivedBytes.add(connection.received());
        sentBytes.add(connection.sent());
    }

    /** Records that a table was applied or rejected. */
    public void tableApplied(boolean active, long nanos) {
        (active ? applied : refused).record(nanos);
        if (active) {
            appliedAt = System.nanoTime();
        }
    }

    private Port port(int number) {
        Port known = ports.get(number);
        return known == null ? ports.computeIfAbsent(number, key -> new Port()) : known;
    }

    /** Renders the metrics in the Prometheus text format. */
    public String render(Relay relay) {
        Exposition out = new Exposition(EdgeFamilies.ALL);
        TreeMap<Integer, Port> sorted = new TreeMap<>(ports);
        sorted.forEach((number, port) -> port.ended.forEach((reason, count) -> {
            if (count.sum() > 0) {
                out.add(EdgeFamilies.CONNECTIONS, count.sum(), number.toString(), reason.word());
            }
        }));
        sorted.forEach((number, port) ->
                out.add(EdgeFamilies.OPEN_CONNECTIONS, port.opened.sum() - port.closed.sum(), number.toString()));
        out.add(EdgeFamilies.BYTES, receivedBytes.sum(), "received");
        out.add(EdgeFamilies.BYTES, sentBytes.sum(), "sent");
        out.add(EdgeFamilies.CONNECT_SECONDS, connects);
        out.add(EdgeFamilies.CONNECT_FAILURES, refusedConnects.sum(), "refused");
        out.add(EdgeFamilies.CONNECT_FAILURES, timedOutConnects.sum(), "timeout");
        hellos.forEach((kind, count) -> out.add(EdgeFamilies.SNI, count.sum(), kind.word()));
        out.add(EdgeFamilies.APPLY_SECONDS, applied, "applied");
        out.add(EdgeFamilies.APPLY_SECONDS, refused, "refused");
        renderTable(relay.table(), out);
        renderRoutes(relay.table(), out);
        relay.table()
                .openedByRegion()
                .forEach((region, count) -> out.add(EdgeFamilies.REGION_CONNECTIONS, count, region));
        return out.text();
    }

    private void renderTable(RoutingTable table, Exposition out) {
        long now = System.nanoTime();
        long leftOut = table.l4Routes()
                .flatMap(route -> route.backends().stream())
                .filter(backend -> backend.state().isOut(now))
                .count();
        long all = table.l4Routes().mapToLong(route -> route.backends().size()).sum();
        out.add(EdgeFamilies.BACKENDS, all - leftOut, "usable");
        out.add(EdgeFamilies.BACKENDS, leftOut, "out");
        out.add(EdgeFamilies.TABLE_REVISION, table.revision());
        out.add(EdgeFamilies.TABLE_AGE, Duration.ofNanos(now - appliedAt).toSeconds());
    }

    private static void renderRoutes(RoutingTable table, Exposition out) {
        List<Route> busiest = table.l4Routes()
                .sorted(Comparator.comparingLong((Route route) -> route.state().opened())
                        .reversed()
                        .thenComparing(Route::id))
                .limit(MAX_ROUTE_SERIES)
                .toList();
        busiest.forEach(
                route -> out.add(EdgeFamilies.ROUTE_CONNECTIONS, route.state().opened(), route.id()));
        busiest.forEach(route ->
                out.add(EdgeFamilies.ROUTE_CONNECT_FAILURES, route.state().connectFailures(), route.id()));
    }
}
