package dev.vt.edge.observe;

import static dev.vt.telemetry.Metric.counter;
import static dev.vt.telemetry.Metric.gauge;
import static dev.vt.telemetry.Metric.histogram;

import dev.vt.telemetry.Metric;
import java.util.ArrayList;
import java.util.List;

/** Declares every metric family of the edge and its HTTP proxy. */
public final class EdgeFamilies {
    private static final List<Metric> DECLARED = new ArrayList<>();

    public static final Metric BUILD_INFO = add(gauge("vt_edge_build_info", "The edge's version; always 1", "version"));
    public static final Metric READY = add(gauge("vt_edge_ready", "1 if /readyz reports that the edge is ready"));
    public static final Metric DRAINING = add(gauge("vt_edge_draining", "1 if the edge is draining"));
    public static final Metric SERVER_CONNECTED =
            add(gauge("vt_edge_server_connected", "1 if the edge receives routing tables from a server"));
    static final Metric CONNECTIONS = add(counter(
            "vt_edge_connections_total",
            "Connections that ended or were refused, by port and outcome",
            "listener",
            "result"));
    static final Metric OPEN_CONNECTIONS =
            add(gauge("vt_edge_open_connections", "Open connections by port", "listener"));
    static final Metric BYTES = add(counter(
            "vt_edge_bytes_total", "Bytes received from and sent to clients on L4 connections that ended", "kind"));
    static final Metric CONNECT_SECONDS =
            add(histogram("vt_edge_connect_seconds", "Time to connect to a backend of an L4 route"));
    static final Metric CONNECT_FAILURES =
            add(counter("vt_edge_connect_failures_total", "Failed connections to backends of L4 routes", "reason"));
    static final Metric SNI =
            add(counter("vt_edge_sni_total", "Inspections of the first bytes on TLS ports, by outcome", "result"));
    static final Metric APPLY_SECONDS =
            add(histogram("vt_edge_apply_seconds", "Time to apply or refuse a routing table", "result"));
    static final Metric BACKENDS =
            add(gauge("vt_edge_backends", "Backends of L4 routes: usable, or out after failures", "state"));
    static final Metric TABLE_REVISION = add(gauge("vt_edge_table_revision", "Revision of the active routing table"));
    static final Metric TABLE_AGE =
            add(gauge("vt_edge_table_age_seconds", "Time since the active routing table was applied"));
    static final Metric ROUTE_CONNECTIONS = add(
            counter("vt_edge_route_connections_total", "Connections of each of the 1000 busiest L4 routes", "route"));
    static final Metric ROUTE_CONNECT_FAILURES = add(counter(
            "vt_edge_route_connect_failures_total",
            "Failed connections to backends of each of the 1000 busiest L4 routes",
            "route"));
    static final Metric REGION_CONNECTIONS = add(counter(
            "vt_edge_region_connections_total", "Connections of L4 routes by the region of their backend", "region"));
    public static final Metric PROXY_UP = add(
            gauge("vt_edge_http_proxy_up", "1 if the HTTP proxy is running; it runs only while there are HTTP routes"));
    public static final Metric PROXY_RESTARTS =
            add(counter("vt_edge_http_proxy_restarts_total", "Restarts of the HTTP proxy"));
    public static final Metric HTTP_REQUESTS =
            add(counter("vt_edge_http_requests_total", "HTTP responses by status class, such as 5xx", "code"));
    public static final Metric HTTP_ERRORS =
            add(counter("vt_edge_http_errors_total", "Error responses that the proxy itself generated", "reason"));
    public static final Metric HTTP_SECONDS =
            add(histogram("vt_edge_http_request_seconds", "Duration of HTTP requests"));
    public static final Metric HTTP_RESENDS =
            add(counter("vt_edge_http_resends_total", "HTTP requests that were sent to a backend again"));
    public static final Metric HTTP_CONNECT_FAILURES =
            add(counter("vt_edge_http_connect_failures_total", "Failed connections to backends of HTTP routes"));
    public static final Metric HTTP_HANDSHAKE_FAILURES =
            add(counter("vt_edge_http_handshake_failures_total", "Failed TLS handshakes with clients"));
    public static final Metric HTTP_ROUTE_REQUESTS = add(
            counter("vt_edge_http_route_requests_total", "Requests of each of the 1000 busiest HTTP routes", "route"));

    public static final Metric HTTP_REGION_REQUESTS = add(
            counter("vt_edge_http_region_requests_total", "HTTP requests by the region of their backend", "region"));

    public static final List<Metric> ALL = List.copyOf(DECLARED);

    private EdgeFamilies() {}

    private static Metric add(Metric metric) {
        DECLARED.add(metric);
        return metric;
    }
}
