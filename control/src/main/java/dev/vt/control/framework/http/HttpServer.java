package dev.vt.control.framework.http;

import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.IdSource;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import io.helidon.common.tls.Tls;
import io.helidon.http.DirectHandler;
import io.helidon.http.Headers;
import io.helidon.http.HttpPrologue;
import io.helidon.http.Method;
import io.helidon.http.Status;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.WebServer;
import io.helidon.webserver.WebServerConfig;
import io.helidon.webserver.http.HttpRouting;
import io.helidon.webserver.http.HttpService;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.helidon.webserver.http1.Http1Config;
import io.helidon.webserver.http1.Http1ConnectionListener;
import io.helidon.webserver.websocket.WsRouting;
import io.helidon.websocket.WsListener;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves endpoints with Helidon. Each connection has its own virtual thread, on which handlers block. Thread-safe.
 *
 * <p>This class routes by path and method; the {@link Dispatcher} does the rest.
 */
public final class HttpServer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(HttpServer.class);
    /**
     * A strong reference, because a JDK logger loses its level when it is garbage-collected. Helidon's INFO messages
     * duplicate ours.
     */
    private static final java.util.logging.Logger HELIDON_LOG = java.util.logging.Logger.getLogger("io.helidon");

    /** Disables the browser features that the console does not need. The clipboard stays available. */
    private static final String PERMISSIONS = "camera=(), microphone=(), geolocation=(), payment=(), usb=()";

    private static final String BINARY = "application/octet-stream";
    private static final int BODY_BUFFER = 16 << 10;
    private static final int DOWNLOAD_BUFFER = 64 << 10;

    /** How much of an oversized body is read and discarded, so that the client still receives the error response. */
    private static final int MAX_DRAIN = 8 << 20;

    /** The headers that are copied from the leader's response to a forwarded request. */
    private static final List<String> FROM_LEADER = List.of(
            "Content-Type",
            "ETag",
            "Location",
            "Retry-After",
            "RateLimit-Limit",
            "RateLimit-Remaining",
            "RateLimit-Reset",
            "Set-Cookie",
            "WWW-Authenticate",
            "Vt-Event-Id",
            "Vt-Staleness-Ms");

    private final Router router;
    /** The first path segments of all endpoints and services. No static content is served below them. */
    private final Set<String> apiRoots;

    private final StaticContent content;
    private final Dispatcher dispatcher;
    private final IdSource ids;
    private final HttpOptions options;
    private final WebServer server;
    private final Watchdog watchdog = new Watchdog();

    private HttpServer(
            HttpOptions options,
            List<Endpoint> endpoints,
            Map<String, HttpService> services,
            Map<String, Supplier<WsListener>> webSockets,
            StaticContent content,
            Dispatcher dispatcher,
            IdSource ids) {
        this.options = options;
        this.router = new Router(endpoints);
        this.apiRoots = Stream.concat(endpoints.stream().map(each -> each.path().text()), services.keySet().stream())
                .map(HttpServer::firstSegment)
                .collect(Collectors.toUnmodifiableSet());
        this.content = content;
        this.dispatcher = dispatcher;
        this.ids = ids;
        this.server = build(services, webSockets);
    }

    /**
     * Starts listening.
     *
     * @param services other protocols on the same port, by path prefix (the image registry); they do their own
     *     authentication
     * @param webSockets listeners by path pattern; they authenticate the first frame
     * @param dispatcher the caller must close it, after closing this server
     */
    public static HttpServer start(
            HttpOptions options,
            List<Endpoint> endpoints,
            Map<String, HttpService> services,
            Map<String, Supplier<WsListener>> webSockets,
            StaticContent content,
            Dispatcher dispatcher,
            IdSource ids) {
        HttpServer server = new HttpServer(options, endpoints, services, webSockets, content, dispatcher, ids);
        HELIDON_LOG.setLevel(Level.WARNING);
        server.watchdog.start();
        server.server.start();
        log.info(
                "http server started host={} port={} tls={} endpoints={}",
                options.listen().getHostString(),
                server.port(),
                options.tls() != null,
                endpoints.size());
        return server;
    }

    /** Returns the number of client waits that the watchdog is timing; for tests. */
    int boundedWaits() {
        return watchdog.waiting();
    }

    public int port() {
        return server.port();
    }

    public List<Endpoint> endpoints() {
        return router.endpoints();
    }

    /** Ends streams, lets running calls finish within the drain time, then closes. */
    @Override
    public void close() {
        dispatcher.endStreams();
        server.stop();
        watchdog.close();
    }

    private WebServer build(Map<String, HttpService> services, Map<String, Supplier<WsListener>> webSockets) {
        HttpRouting.Builder routing = HttpRouting.builder();
        // These services do their own access checks, but do not know whether this server has diverged.
        HttpService guard = rules -> rules.any((request, response) -> {
            if (dispatcher.diverged()) {
                response.status(ErrorCode.STATE_DIVERGED.status()).send();
            } else {
                response.next();
            }
        });
        services.keySet().forEach(prefix -> routing.register(prefix, guard));
        services.forEach(routing::register);
        routing.any(this::serve);
        WsRouting.Builder sockets = WsRouting.builder();
        webSockets.forEach(sockets::endpoint);
        var config = WebServerConfig.builder()
                .host(options.listen().getHostString())
                .port(options.listen().getPort())
                .shutdownHook(false)
                .idleConnectionTimeout(options.timeouts().idle())
                .idleConnectionPeriod(Duration.ofSeconds(5))
                // Otherwise the last part of a response can wait 40 ms for the client's delayed ACK.
                .connectionOptions(socket ->
                        socket.tcpNoDelay(true).readTimeout(options.timeouts().read()))
                .addProtocol(Http1Config.builder()
                        .addReceiveListener(new HeaderTimeout())
                        .build())
                .shutdownGracePeriod(options.drain())
                .addRouting(routing)
                .addRouting(sockets)
                .directHandlers(handlers -> {
                    for (DirectHandler.EventType type : DirectHandler.EventType.values()) {
                        handlers.addHandler(type, this::transportProblem);
                    }
                });
        if (options.tls() != null) {
            config.tls(Tls.builder().sslContext(options.tls()).build());
        }
        return config.build();
    }

    /** Applies the timeout for request headers. Called on the connection's thread. */
    private final class HeaderTimeout implements Http1ConnectionListener {
        @Override
        public void prologue(ConnectionContext context, HttpPrologue prologue) {
            watchdog.startHeaders(options.timeouts().request());
        }

        @Override
        public void headers(ConnectionContext context, Headers headers) {
            watchdog.endHeaders();
        }
    }

    /** Builds the response for a request that Helidon rejects before routing: a bad request line, header or size. */
    private DirectHandler.TransportResponse transportProblem(
            DirectHandler.TransportRequest request,
            DirectHandler.EventType type,
            Status status,
            io.helidon.http.ServerResponseHeaders headers,
            String message) {
        ErrorCode code = switch (status.code()) {
            case 404 -> ErrorCode.NOT_FOUND;
            case 405 -> ErrorCode.METHOD_NOT_ALLOWED;
            case 413 -> ErrorCode.PAYLOAD_TOO_LARGE;
            case 503 -> ErrorCode.UNAVAILABLE;
            default -> status.code() >= 500 ? ErrorCode.INTERNAL : ErrorCode.INVALID_ARGUMENT;
        };
        String requestId = ids.next("req");
        Problem problem = Problem.of(code, "the HTTP request is invalid");
        return DirectHandler.TransportResponse.builder()
                .status(Status.create(code.status()))
                .headers(headers)
                .header(io.helidon.http.HeaderNames.CONTENT_TYPE, ProblemDocument.CONTENT_TYPE)
                .header(io.helidon.http.HeaderNames.create("X-Request-Id"), requestId)
                .entity(Json.bytes(ProblemDocument.of(problem, "", requestId)))
                .keepAlive(false)
                .build();
    }

    private void serve(ServerRequest request, ServerResponse response) {
        String requestId = request.headers()
                .first(io.helidon.http.HeaderNames.create("X-Request-Id"))
                .filter(Dispatcher::isRequestId)
                .orElseGet(() -> ids.next("req"));
        String path = request.prologue().uriPath().rawPath();
        response.header("X-Request-Id", requestId);
        response.header("Cache-Control", "no-store");
        response.header("X-Content-Type-Options", "nosniff");
        response.header("Referrer-Policy", "no-referrer");
        response.header("Cross-Origin-Opener-Policy", "same-origin");
        response.header("Cross-Origin-Resource-Policy", "same-origin");
        response.header("Permissions-Policy", PERMISSIONS);
        if (options.tls() != null) {
            response.header("Strict-Transport-Security", "max-age=31536000");
        }
        RequestRecord served = new RequestRecord();
        try {
            answer(request, response, requestId, path, served);
        } catch (ProblemException e) {
            refuse(request, response, e.problem(), path, requestId);
        } catch (UncheckedIOException | CloseConnectionException e) {
            log.debug("client disconnected request={}", requestId, e);
            throw e instanceof CloseConnectionException
                    ? e
                    : new CloseConnectionException("the client disconnected", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            refuse(request, response, Problem.of(ErrorCode.UNAVAILABLE, "the server is stopping"), path, requestId);
        } catch (RuntimeException e) {
            log.error(
                    "request failed request={} method={} path={}",
                    requestId,
                    request.prologue().method(),
                    path,
                    e);
            refuse(
                    request,
                    response,
                    Problem.of(ErrorCode.INTERNAL, "internal server error; search the server log for the request id"),
                    path,
                    requestId);
        } finally {
            served.report(options.observer(), response.status().code());
        }
    }

    /** The data about one request that is reported to the {@link HttpObserver}. Not thread-safe. */
    private static final class RequestRecord {
        private final long start = System.nanoTime();
        private @Nullable Endpoint endpoint;
        private boolean stream;

        void report(HttpObserver observer, int status) {
            String method = endpoint == null ? "other" : endpoint.method().name();
            observer.answered(
                    method, endpoint == null ? "none" : endpoint.path().text(), status);
            if (!stream) {
                observer.took(method, Duration.ofNanos(System.nanoTime() - start));
            }
        }
    }

    private void answer(
            ServerRequest request, ServerResponse response, String requestId, String path, RequestRecord served)
            throws InterruptedException {
        String method = request.prologue().method().text();
        switch (router.find(method, path)) {
            case Router.Match.UnknownPath() -> serveContent(request, response, path);
            case Router.Match.WrongMethod(Set<String> allowed) -> {
                response.header("Allow", String.join(", ", allowed));
                throw refusal(
                        ErrorCode.METHOD_NOT_ALLOWED,
                        "method not allowed; this path supports " + String.join(", ", allowed));
            }
            case Router.Match.Found(Endpoint endpoint, Map<String, String> parameters) -> {
                served.endpoint = endpoint;
                answer(request, response, requestId, path, endpoint, parameters, served);
            }
        }
    }

    private void answer(
            ServerRequest request,
            ServerResponse response,
            String requestId,
            String path,
            Endpoint endpoint,
            Map<String, String> parameters,
            RequestRecord served)
            throws InterruptedException {
        Map<String, String> headers = headers(request);
        Dispatcher.Request dispatched = new Dispatcher.Request(
                endpoint,
                requestId,
                path,
                request.query().rawValue(),
                parameters,
                query(request),
                headers,
                request.remotePeer().host(),
                new RequestBody() {
                    @Override
                    public byte[] get() {
                        ByteArrayOutputStream body = new ByteArrayOutputStream();
                        writeTo(body);
                        return body.toByteArray();
                    }

                    @Override
                    public void writeTo(OutputStream out) {
                        copyBody(request, endpoint, headers, out);
                    }
                });
        switch (dispatcher.dispatch(dispatched, response::header)) {
            case Dispatcher.Outcome.Replied(Reply reply, Gate.AccessRequest accessRequest) -> {
                served.stream = reply instanceof Reply.Stream;
                send(response, reply, accessRequest);
            }
            case Dispatcher.Outcome.Forwarded(HttpResponse<InputStream> forwarded) -> pass(response, forwarded);
        }
    }

    private void serveContent(ServerRequest request, ServerResponse response, String path) {
        boolean head = request.prologue().method().equals(Method.HEAD);
        if (!(head || request.prologue().method().equals(Method.GET)) || apiRoots.contains(firstSegment(path))) {
            throw Refusals.notFound();
        }
        StaticContent.Response found = content.get(path, headers(request)).orElseThrow(Refusals::notFound);
        response.status(found.status());
        found.headers().forEach(response::header);
        if (head) {
            response.contentLength(found.body().length);
            response.send();
        } else {
            deliver(response, found.body());
        }
    }

    private static String firstSegment(String path) {
        int end = path.indexOf('/', 1);
        return end < 0 ? path : path.substring(0, end);
    }

    private static void pass(ServerResponse response, HttpResponse<InputStream> forwarded) {
        response.status(forwarded.statusCode());
        for (String name : FROM_LEADER) {
            forwarded.headers().firstValue(name).ifPresent(value -> response.header(name, value));
        }
        forwarded.headers().firstValue("Content-Disposition").ifPresent(file -> {
            response.header("Content-Disposition", file);
            // The length lets the client detect an interrupted download.
            forwarded.headers().firstValueAsLong("Content-Length").ifPresent(response::contentLength);
        });
        try (InputStream in = forwarded.body();
                OutputStream out = response.outputStream()) {
            byte[] buffer = new byte[8192];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                out.write(buffer, 0, count);
                // The response may be a stream, whose client waits for each object.
                out.flush();
            }
        } catch (IOException e) {
            throw new CloseConnectionException("the leader's response was interrupted", e);
        }
    }

    private static Map<String, String> headers(ServerRequest request) {
        Map<String, String> out = new HashMap<>();
        request.headers().forEach(h -> out.put(h.name().toLowerCase(Locale.ROOT), h.values()));
        return out;
    }

    private static Map<String, List<String>> query(ServerRequest request) {
        Map<String, List<String>> out = new TreeMap<>();
        for (String name : request.query().names()) {
            out.put(name, List.copyOf(request.query().all(name)));
        }
        return out;
    }

    private void copyBody(ServerRequest request, Endpoint endpoint, Map<String, String> headers, OutputStream out) {
        if (!request.content().hasEntity()) {
            return;
        }
        String type =
                headers.getOrDefault("content-type", "").split(";", 2)[0].trim().toLowerCase(Locale.ROOT);
        boolean mergePatch = endpoint.method() == HttpMethod.PATCH && type.equals("application/merge-patch+json");
        Signature signature = endpoint.signature();
        String expected = signature != null && signature.kind() == Signature.Kind.UPLOAD ? BINARY : "application/json";
        if (!type.equals(expected) && !mergePatch) {
            throw refusal(ErrorCode.UNSUPPORTED_MEDIA_TYPE, "the request body must be " + expected);
        }
        int max = dispatcher.maxBody(endpoint);
        if (request.headers().contentLength().orElse(0) > max) {
            throw Dispatcher.tooLarge(max);
        }
        try (Watchdog.Guard _ = watchdog.within(options.timeouts().request());
                InputStream in = request.content().inputStream()) {
            byte[] buffer = new byte[BODY_BUFFER];
            long total = 0;
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                total += count;
                if (total > max) {
                    drain(in);
                    throw Dispatcher.tooLarge(max);
                }
                out.write(buffer, 0, count);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Discards the rest of a body, so that it is not parsed as the next request. */
    private static void drain(InputStream in) throws IOException {
        byte[] buffer = new byte[64 << 10];
        int drained = 0;
        for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
            drained += read;
            if (drained > MAX_DRAIN) {
                throw new CloseConnectionException("the request body is too large to discard");
            }
        }
    }

    private void send(ServerResponse response, Reply reply, Gate.AccessRequest accessRequest) {
        String accept = accessRequest.header("accept").orElse("*/*");
        switch (reply) {
            case Reply.Document document -> {
                acceptable(accept, "application/json");
                document.headers().forEach(response::header);
                response.status(document.status());
                response.header("Content-Type", "application/json");
                deliver(response, Json.bytes(document.body()));
            }
            case Reply.Bytes bytes -> {
                response.status(bytes.status());
                response.header("Content-Type", bytes.contentType());
                deliver(response, bytes.content());
            }
            case Reply.Download download -> download(response, download, accessRequest);
            case Reply.Stream(StreamBody body, Runnable release) -> {
                try {
                    boolean lines = accept.contains("application/x-ndjson");
                    if (!lines) {
                        acceptable(accept, "text/event-stream");
                    }
                    stream(response, body, !lines, accessRequest);
                } finally {
                    release.run();
                }
            }
        }
    }

    /** Sends a response under the write timeout, because a large one blocks if the client does not read. */
    private void deliver(ServerResponse response, byte[] content) {
        try (Watchdog.Guard _ = watchdog.within(options.timeouts().write())) {
            response.send(content);
        }
    }

    private void download(ServerResponse response, Reply.Download download, Gate.AccessRequest accessRequest) {
        byte[] buffer = new byte[DOWNLOAD_BUFFER];
        try (InputStream in = download.content().get();
                StreamLifetime life = dispatcher.streamLifetime(accessRequest)) {
            int count = in.read(buffer);
            response.header("Content-Type", BINARY);
            response.header("Content-Disposition", "attachment; filename=\"" + download.fileName() + "\"");
            if (download.bytes() >= 0) {
                response.contentLength(download.bytes());
            }
            OutputStream out = response.outputStream();
            try {
                for (; count >= 0; count = in.read(buffer)) {
                    if (life.accessLost()) {
                        throw new IOException("the caller has lost access");
                    }
                    try (Watchdog.Guard _ = watchdog.within(options.timeouts().write())) {
                        out.write(buffer, 0, count);
                    }
                }
            } catch (RuntimeException e) {
                throw new IOException(e);
            }
            // Closing writes the last chunk, which tells the client that the file is complete.
            try (Watchdog.Guard _ = watchdog.within(options.timeouts().write())) {
                out.close();
            }
        } catch (IOException e) {
            log.info("download interrupted file={}", download.fileName(), e);
            throw new CloseConnectionException("the download was interrupted", e);
        }
    }

    private void stream(ServerResponse response, StreamBody body, boolean sse, Gate.AccessRequest accessRequest) {
        response.status(200);
        response.header("Content-Type", sse ? "text/event-stream" : "application/x-ndjson");
        try (StreamLifetime life = dispatcher.streamLifetime(accessRequest)) {
            WireStream stream = new WireStream(
                    response.outputStream(),
                    sse,
                    life,
                    () -> watchdog.within(options.timeouts().write(), life::overdue));
            body.run(stream);
            stream.finish();
        } catch (IOException | UncheckedIOException e) {
            throw new CloseConnectionException("the client closed the stream", e);
        }
    }

    private static void acceptable(String accept, String type) {
        String family = type.substring(0, type.indexOf('/')) + "/*";
        for (String part : accept.split(",")) {
            String wanted = part.split(";", 2)[0].trim().toLowerCase(Locale.ROOT);
            if (wanted.equals("*/*") || wanted.equals(type) || wanted.equals(family)) {
                return;
            }
        }
        throw refusal(ErrorCode.NOT_ACCEPTABLE, "the Accept header must allow " + type);
    }

    private static void refuse(
            ServerRequest request, ServerResponse response, Problem problem, String path, String requestId) {
        if (response.isSent()) {
            return;
        }
        response.status(problem.code().status());
        response.header("Content-Type", ProblemDocument.CONTENT_TYPE);
        if (problem.code().status() == 401) {
            response.header("WWW-Authenticate", "Bearer");
        }
        if (problem.retryable()) {
            response.header("Retry-After", Long.toString(problem.retryAfterSeconds()));
        }
        byte[] body = Json.bytes(ProblemDocument.of(problem, path, requestId));
        if (request.prologue().method().equals(Method.HEAD)) {
            // The client would read a body as the start of the next response (RFC 9110 §9.3.2).
            response.contentLength(body.length);
            response.send();
        } else {
            response.send(body);
        }
    }

    private static ProblemException refusal(ErrorCode code, String detail) {
        return new ProblemException(Problem.of(code, detail));
    }
}
