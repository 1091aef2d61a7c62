package dev.vt.edge.http;

import dev.vt.edge.handoff.ProxyOptions;
import dev.vt.edge.handoff.ProxyReport;
import dev.vt.edge.observe.EdgeFamilies;
import dev.vt.edge.observe.JsonLogFile;
import dev.vt.edge.table.RequestMeter;
import dev.vt.edge.table.RoutingTable;
import dev.vt.telemetry.Exposition;
import dev.vt.telemetry.Histogram;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The access log and the metrics of requests. Safe for use by all loops. */
final class RequestLog implements AutoCloseable {
    /** Only this many routes, the busiest, get their own metric series. */
    private static final int MAX_ROUTE_SERIES = 1000;

    private static final int STATUS_CLASSES = 5;

    private final @Nullable JsonLogFile<RequestRecord> file;
    private final List<LongAdder> byStatusClass = counters(STATUS_CLASSES);
    private final Map<ProxyError, LongAdder> errors = new EnumMap<>(ProxyError.class);
    private final Histogram durations = new Histogram();
    private final LongAdder resends = new LongAdder();
    private final LongAdder connectFailures = new LongAdder();
    private final LongAdder handshakeFailures = new LongAdder();
    /** Used only by {@link #report}, on the main thread. */
    private final RequestMeter meter = new RequestMeter(System.nanoTime());

    RequestLog(ProxyOptions options) {
        String path = options.accessLog();
        file = path == null
                ? null
                : new JsonLogFile<>(
                        Path.of(path), options.edgeId(), options.truncateAddresses(), RequestRecord::format);
        for (ProxyError error : ProxyError.values()) {
            errors.put(error, new LongAdder());
        }
    }

    private static List<LongAdder> counters(int count) {
        return Stream.generate(LongAdder::new).limit(count).toList();
    }

    void finished(RequestRecord record) {
        record.nanos = System.nanoTime() - record.started;
        byStatusClass.get(Math.min(record.status / 100, STATUS_CLASSES) - 1).increment();
        durations.record(record.nanos);
        LongAdder error = record.error == null ? null : errors.get(record.error);
        if (error != null) {
            error.increment();
        }
        if (file != null) {
            file.add(record);
        }
    }

    void resent() {
        resends.increment();
    }

    void connectFailed() {
        connectFailures.increment();
    }

    void handshakeFailed() {
        handshakeFailures.increment();
    }

    ProxyReport report(int connections, List<String> unusableCertificates, RoutingTable table) {
        long now = System.nanoTime();
        Map<String, ProxyReport.RouteLoad> loads = new HashMap<>();
        Map<String, Long> totals = new HashMap<>();
        table.routes().forEach(route -> {
            ProxyReport.RouteLoad load = new ProxyReport.RouteLoad(route.state().open(), route.backendsOut(now));
            if (!load.equals(ProxyReport.RouteLoad.IDLE)) {
                loads.put(route.id(), load);
            }
            if (route.state().opened() > 0) {
                totals.put(route.id(), route.state().opened());
            }
        });
        return new ProxyReport(
                connections,
                unusableCertificates,
                loads,
                meter.rates(table.routes(), now),
                meter.inFlight(table.routes(), now),
                render(totals, table.openedByRegion()));
    }

    private String render(Map<String, Long> byRoute, Map<String, Long> byRegion) {
        Exposition out = new Exposition(EdgeFamilies.ALL);
        for (int i = 0; i < STATUS_CLASSES; i++) {
            out.add(EdgeFamilies.HTTP_REQUESTS, byStatusClass.get(i).sum(), (i + 1) + "xx");
        }
        errors.forEach((error, count) -> out.add(EdgeFamilies.HTTP_ERRORS, count.sum(), error.reason()));
        out.add(EdgeFamilies.HTTP_SECONDS, durations);
        out.add(EdgeFamilies.HTTP_RESENDS, resends.sum());
        out.add(EdgeFamilies.HTTP_CONNECT_FAILURES, connectFailures.sum());
        out.add(EdgeFamilies.HTTP_HANDSHAKE_FAILURES, handshakeFailures.sum());
        byRoute.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(MAX_ROUTE_SERIES)
                .forEach(each -> out.add(EdgeFamilies.HTTP_ROUTE_REQUESTS, each.getValue(), each.getKey()));
        byRegion.forEach((region, count) -> out.add(EdgeFamilies.HTTP_REGION_REQUESTS, count, region));
        return out.text();
    }

    @Override
    public void close() {
        if (file != null) {
            file.close();
        }
    }
}
