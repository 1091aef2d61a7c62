package dev.vt.edge.http;

import dev.vt.edge.table.Backend;
import dev.vt.edge.table.HttpOptions;
import dev.vt.edge.table.Route;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One request and its response, between a client and at most one backend at a time. Runs on its loop. */
final class Exchange {
    private static final int MAX_RESENDS = 2;
    private static final int MAX_INTERIM_RESPONSES = 8;

    private enum Phase {
        /** No final response yet: the proxy can still retry, or answer itself. */
        WAITING,
        RESPONDING,
        TUNNEL,
        /** The whole response is in the client's write buffer. */
        FLUSHING,
        DONE
    }

    private final Downstream client;
    private final ProxyLoop loop;
    private final HttpRequest head;
    private final boolean hasBody;
    private final RequestRecord record;
    private Phase phase = Phase.WAITING;

    // Set once the request is admitted to a route.
    private @Nullable Route route;
    private @Nullable OutboundRequest request;
    private @Nullable BackendDialer dialer;
    private @Nullable Affinity affinity;
    private boolean noindex;
    private @Nullable Compression compression;

    private @Nullable BackendConnection backend;
    private boolean backendKeepsAlive;
    private int resends;
    private int interimResponses;
    private boolean unflushed;

    private long lastProgress;
    private long progressAtSweep;

    Exchange(Downstream client, HttpRequest head, boolean hasBody) {
        this.client = client;
        this.loop = client.connection().loop();
        this.head = head;
        this.hasBody = hasBody;
        this.lastProgress = System.nanoTime();
        this.record = new RequestRecord(loop.nextRequestId(), client, head.method(), lastProgress);
    }

    void start() {
        loop.exchanges().add(this);
        ClientConnection connection = client.connection();
        ProxyState state = loop.state();
        InetAddress peer = connection.client().getAddress();
        Visitor visitor = Visitor.of(peer, head.headers(), state.table().trustedProxies());
        if (!visitor.address().equals(peer)) {
            record.client = new InetSocketAddress(visitor.address(), 0);
        }
        RequestRouter.Decision decision =
                RequestRouter.decide(head, connection.port(), connection.serverName(), visitor, state);
        record.target = decision.target();
        switch (decision) {
            case RequestRouter.Forward(RequestTarget target, Route found) -> forward(target, found, visitor.address());
            case RequestRouter.Maintenance(var _, Route found) -> {
                record.routeId = found.id();
                respond(LocalResponses.maintenance(found.options().maintenance(), record.id));
            }
            case RequestRouter.Answer answer -> respond(answer.response());
            case RequestRouter.Refuse refuse -> fail(refuse.error());
        }
    }

    private void forward(RequestTarget target, Route found, InetAddress visitor) {
        record.routeId = found.id();
        int limit = Math.min(
                found.maxConnections(), loop.state().settings().limits().route());
        if (!found.state().tryOpen(limit)) {
            fail(ProxyError.ROUTE_LIMIT);
            return;
        }
        route = found;
        HttpOptions options = found.options();
        request = new OutboundRequest(
                head, hasBody, options.stripPrefix() ? target.withoutPrefix(found.pathPrefix()) : target);
        client.connection().forwarding(visitor, found.port()).apply(head.headers(), target.authority(), record.id);
        if (options.stripPrefix()) {
            head.headers().add(ForwardingHeaders.PREFIX, found.pathPrefix());
        }
        if (!options.passwordSha256().isEmpty()) {
            head.headers().remove(HttpHeaderNames.AUTHORIZATION);
        }
        if (options.http2()) {
            // gRPC servers require it.
            head.headers().add(HttpHeaderNames.TE, HttpHeaderValues.TRAILERS);
        }
        noindex = options.noindex();
        affinity = options.sticky() ? new Affinity(found, head.headers(), visitor) : null;
        dialer = new BackendDialer(loop, this, found);
        dialer.dial(
                affinity == null ? null : affinity.choose(found, lastProgress), request.staysRetryable(), lastProgress);
    }

    boolean isHead() {
        return head.method().equals(HttpMethod.HEAD);
    }

    // ---- from the client

    void requestBody(ByteBuf data, boolean last) {
        record.received += data.readableBytes();
        if (request == null || phase == Phase.FLUSHING || phase == Phase.DONE) {
            data.release();
            return;
        }
        if (phase != Phase.TUNNEL
                && record.received > Objects.requireNonNull(route).options().maxBodyBytes()) {
            data.release();
            fail(ProxyError.BODY_TOO_LARGE);
            return;
        }
        unflushed = true;
        if (phase == Phase.TUNNEL) {
            Objects.requireNonNull(backend).channel().write(data);
        } else {
            request.add(data, last);
        }
        if (!acceptsBody()) {
            client.setReading(false);
        }
    }

    /** Called when no more input is available from the client for now. */
    void flushRequest() {
        if (unflushed && backend != null) {
            unflushed = false;
            backend.channel().flush();
        }
        updateClientReading();
    }

    void updateClientReading() {
        if (phase != Phase.DONE) {
            client.setReading(acceptsBody());
        }
    }

    private boolean acceptsBody() {
        return backend != null ? backend.channel().isWritable() : request == null || !request.isFull();
    }

    void clientWritabilityChanged() {
        if (backend != null) {
            backend.channel().config().setAutoRead(client.channel().isWritable());
        }
    }

    /** If the end of the response is being written, the result of that write determines the outcome. */
    void clientClosed() {
        if (phase == Phase.TUNNEL && backend != null) {
            backend.flushAndClose();
            backend = null;
            finish();
        } else if (phase == Phase.WAITING || phase == Phase.RESPONDING) {
            record.clientClosed = true;
            finish();
        }
    }

    // ---- from the backend

    void connected(BackendConnection connection) {
        OutboundRequest outbound = Objects.requireNonNull(request);
        backend = connection;
        record.backend = connection.backend().instanceId();
        if (!connection.attach(this)) {
            connection.close();
            backendClosed(false);
            return;
        }
        outbound.sendTo(connection.channel());
        connection.channel().flush();
        if (outbound.takeExpectation()) {
            client.writeInterim(new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
        if (hasBody) {
            updateClientReading();
        }
    }

    void responseHead(HttpResponse response) {
        OutboundRequest outbound = Objects.requireNonNull(request);
        outbound.forget();
        int status = response.status().code();
        boolean switches = status == 101;
        if (!isValid(response)
                || (switches && !(outbound.isWebSocket() && HopByHop.isWebSocket(response.headers())))
                || (status < 200 && ++interimResponses > MAX_INTERIM_RESPONSES)) {
            fail(ProxyError.BACKEND_FAILED);
            return;
        }
        backendKeepsAlive = HttpUtil.isKeepAlive(response);
        HopByHop.remove(response.headers());
        response.setProtocolVersion(HttpVersion.HTTP_1_1);
        if (noindex) {
            response.headers().set("x-robots-tag", "noindex");
        }
        if (affinity != null && (switches || status >= 200)) {
            affinity.remember(record.backend, response.headers());
        }
        if (switches) {
            record.status = status;
            phase = Phase.TUNNEL;
            HopByHop.addWebSocket(response.headers());
            Objects.requireNonNull(backend).switchProtocols();
            client.switchProtocols(response);
        } else if (status >= 200) {
            record.status = status;
            phase = Phase.RESPONDING;
            compressIfWanted(response);
            client.writeHead(response);
        } else if (status != 100) {
            client.writeInterim(response);
        }
    }

    private void compressIfWanted(HttpResponse response) {
        if (Objects.requireNonNull(route).options().compress() && Compression.suits(response)) {
            response.headers().add(HttpHeaderNames.VARY, "Accept-Encoding");
            if (!isHead() && Compression.isAccepted(head.headers())) {
                compression = loop.startCompression(response.headers());
            }
        }
    }

    private ByteBuf encoded(ByteBuf data, boolean last) {
        return compression == null ? data : compression.encode(data, last);
    }

    /** A transfer coding other than chunked could not be forwarded, since its header is removed. */
    private static boolean isValid(HttpResponse response) {
        String coding = response.headers().get(HttpHeaderNames.TRANSFER_ENCODING);
        return response.decoderResult().isSuccess()
                && response.status().code() >= 100
                && response.status().code() <= 999
                && (coding == null || HttpHeaderValues.CHUNKED.contentEqualsIgnoreCase(coding));
    }

    void responseBody(HttpContent content) {
        if (phase != Phase.RESPONDING) {
            // The empty body of a 1xx response.
            content.release();
        } else if (content.decoderResult().isFailure()) {
            content.release();
            fail(ProxyError.BACKEND_FAILED);
        } else if (content instanceof LastHttpContent last) {
            BackendConnection used = Objects.requireNonNull(backend);
            backend = null;
            if (backendKeepsAlive && Objects.requireNonNull(request).leavesConnectionClean()) {
                used.release();
            } else {
                used.close();
            }
            endResponse(encoded(last.content(), true), last.trailingHeaders());
        } else {
            responseBytes(encoded(content.content(), false));
        }
    }

    void responseBytes(ByteBuf data) {
        record.sent += data.readableBytes();
        client.writeBody(data);
        clientWritabilityChanged();
    }

    /** Called when no more input is available from the backend for now. */
    void flushResponse() {
        client.channel().flush();
    }

    /** @param responseStarted whether it had sent any byte for this request */
    void backendClosed(boolean responseStarted) {
        BackendConnection closed = Objects.requireNonNull(backend);
        OutboundRequest outbound = Objects.requireNonNull(request);
        backend = null;
        outbound.detach();
        if (phase == Phase.TUNNEL) {
            endResponse(Unpooled.EMPTY_BUFFER, EmptyHttpHeaders.INSTANCE);
        } else if (!responseStarted && outbound.isRetryable() && resends++ < MAX_RESENDS) {
            loop.requests().resent();
            Objects.requireNonNull(dialer).redial(closed.backend());
        } else {
            fail(ProxyError.BACKEND_FAILED);
        }
    }

    // ---- end

    /** Responds with an error page, or aborts the response if it has already started. */
    void fail(ProxyError error) {
        if (phase == Phase.DONE) {
            return;
        }
        record.error = error;
        if (phase == Phase.WAITING) {
            closeBackend();
            respond(LocalResponses.error(error, record.id));
        } else {
            finish();
            client.channel().flush();
            client.abort();
        }
    }

    private void respond(FullHttpResponse response) {
        record.status = response.status().code();
        phase = Phase.FLUSHING;
        client.writeHead(new DefaultHttpResponse(HttpVersion.HTTP_1_1, response.status(), response.headers()));
        endResponse(isHead() ? Unpooled.EMPTY_BUFFER : response.content(), EmptyHttpHeaders.INSTANCE);
    }

    private void endResponse(ByteBuf data, HttpHeaders trailers) {
        phase = Phase.FLUSHING;
        record.sent += data.readableBytes();
        if (!trailers.isEmpty()) {
            HopByHop.remove(trailers);
        }
        client.writeEnd(data, trailers).addListener(written -> {
            if (phase == Phase.DONE) {
                return;
            }
            record.clientClosed = !written.isSuccess();
            finish();
            if (written.isSuccess()) {
                client.completed();
            } else {
                client.abort();
            }
        });
    }

    private void closeBackend() {
        if (dialer != null) {
            dialer.cancel();
        }
        if (backend != null) {
            backend.close();
            backend = null;
        }
        if (request != null) {
            request.forget();
        }
    }

    private void finish() {
        phase = Phase.DONE;
        closeBackend();
        if (route != null) {
            route.state().closed();
        }
        if (compression != null) {
            loop.endCompression(compression);
            compression = null;
        }
        loop.exchanges().remove(this);
        record.retries = dialer == null ? 0 : dialer.retries();
        loop.requests().finished(record);
    }

    /** A pooled connection to a region that was cut off reports no error, so the request would wait for its whole timeout. */
    private boolean awaitsLostRegion() {
        if (phase != Phase.WAITING
                || backend == null
                || !Objects.requireNonNull(request).isRetryable()) {
            return false;
        }
        Backend awaited = backend.backend();
        return awaited.region().isSilent()
                || (awaited.region().isRemote() && awaited.state().isUnreachable());
    }

    /** Called about once a second. Any change of the counters or write buffers since the last call is progress. */
    void sweep(long now) {
        long progress =
                record.received + record.sent + record.status - client.channel().bytesBeforeWritable();
        if (progress != progressAtSweep) {
            progressAtSweep = progress;
            lastProgress = now;
        }
        boolean awaitsBody = phase == Phase.WAITING && request != null && !request.hasEnded() && acceptsBody();
        boolean awaitsClient =
                awaitsBody || phase == Phase.FLUSHING || !client.channel().isWritable();
        long backendTimeout = phase == Phase.WAITING
                ? Limits.RESPONSE_TIMEOUT
                : loop.state().settings().times().tlsIdle().toNanos();
        if (route != null && route.state().hasEnded()) {
            fail(ProxyError.ROUTE_DELETED);
        } else if (awaitsLostRegion()) {
            Objects.requireNonNull(backend).ended();
        } else if (now - lastProgress > (awaitsClient ? Limits.CLIENT_STALL : backendTimeout)) {
            fail(awaitsClient ? ProxyError.CLIENT_TIMEOUT : ProxyError.BACKEND_TIMEOUT);
        }
    }
}
