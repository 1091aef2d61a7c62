package dev.vt.edge.http;

import dev.vt.edge.observe.JsonLines;
import io.netty.handler.codec.http.HttpMethod;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** The log and metrics data of one request. Its exchange fills it in and does not change it after it finishes. */
final class RequestRecord {
    /** The status of a request whose client left before there was a response, as nginx logs it. */
    private static final int CLIENT_CLOSED = 499;

    private static final int MAX_LOGGED_CHARS = 1024;

    final String id;
    final long started;
    private final int port;
    private final String protocol;
    private final HttpMethod method;

    @Nullable
    RequestTarget target;

    InetSocketAddress client;
    String routeId = "";
    String backend = "";
    int status = CLIENT_CLOSED;
    int retries;
    /** Bytes of the bodies. */
    long received;

    long sent;
    long nanos;
    boolean clientClosed;

    @Nullable
    ProxyError error;

    RequestRecord(String id, Downstream downstream, HttpMethod method, long started) {
        this.id = id;
        this.client = downstream.connection().client();
        this.port = downstream.connection().port();
        this.protocol = downstream.protocol();
        this.method = method;
        this.started = started;
    }

    /** Omits the query and the headers, which may contain secrets. */
    static void format(JsonLines out, RequestRecord r) {
        out.text("request_id", r.id)
                .number("listen_port", r.port)
                .client(r.client)
                .text("protocol", r.protocol);
        if (r.target != null) {
            out.text("method", shortened(r.method.name()))
                    .text("host", r.target.hostname())
                    .text("path", shortened(r.target.path()));
        }
        out.number("status", r.status)
                .text("route_id", r.routeId)
                .text("backend", r.backend)
                .number("retries", r.retries)
                .millis("total_ms", r.nanos)
                .number("bytes_received", r.received)
                .number("bytes_sent", r.sent)
                .text("error", r.error != null ? r.error.reason() : r.clientClosed ? "client_closed" : "");
    }

    private static String shortened(String text) {
        return text.length() <= MAX_LOGGED_CHARS ? text : text.substring(0, MAX_LOGGED_CHARS);
    }
}
