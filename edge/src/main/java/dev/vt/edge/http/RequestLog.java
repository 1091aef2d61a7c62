package dev.vt.edge.http;

import dev.vt.edge.handoff.ProxyOptions;
import dev.vt.edge.handoff.ProxyReport;
import dev.vt.edge.observe.Histogram;
import dev.vt.edge.observe.JsonLogFile;
import dev.vt.edge.table.RequestMeter;
import dev.vt.edge.table.RoutingTable;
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
                connections, unusableCertificates, loads, meter.rates(table.routes(), now), render(totals));
    }

    private String render(Map<String, Long> byRoute) {
        StringBuilder out = new StringBuilder();
        type(out, "requests");
        for (int i = 0; i < STATUS_CLASSES; i++) {
            series(
                    out,
                    "requests",
                    "{code=\"" + (i + 1) + "xx\"}",
                    byStatusClass.get(i).sum());
        }
        type(out, "errors");
        errors.forEach((error, count) -> series(out, "errors", "{reason=\"" + error.reason() + "\"}", count.sum()));
        durations.render("vt_edge_http_request_seconds", out);
        counter(out, "resends", resends);
        counter(out, "connect_failures", connectFailures);
        counter(out, "handshake_failures", handshakeFailures);
        type(out, "route_requests");
        byRoute.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(MAX_ROUTE_SERIES)
                .forEach(each -> series(out, "route_requests", "{route=\"" + each.getKey() + "\"}", each.getValue()));
        return out.toString();
    }

    private static void counter(StringBuilder out, String name, LongAdder value) {
        type(out, name);
        series(out, name, "", value.sum());
    }

    private static void type(StringBuilder out, String name) {
        out.append("# TYPE vt_edge_http_").append(name).append("_total counter\n");
    }

    private static void series(StringBuilder out, String name, String labels, long value) {
        out.append("vt_edge_http_").append(name).append("_total").append(labels);
        out.append(' ').append(value).append('\n');
    }

    @Override
    public void close() {
        if (file != null) {
            file.close();
        }
    }
}
