package dev.vt.edge.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An HTTP/1.x connection of a client. It serves one request at a time; pipelined requests wait. Runs on its loop. */
final class Http1Client extends ChannelInboundHandlerAdapter implements Downstream, ClientConnection.Protocol {
    private static final Logger log = LoggerFactory.getLogger(Http1Client.class);
    /** More messages than one read can hold; reading pauses at the first. */
    private static final int MAX_QUEUED = 16_384;

    private static final HttpDecoderConfig DECODER = new HttpDecoderConfig()
            .setMaxInitialLineLength(Limits.MAX_REQUEST_LINE)
            .setMaxHeaderSize(Limits.MAX_REQUEST_HEADERS)
            .setMaxChunkSize(Limits.MAX_CHUNK)
            .setStrictLineParsing(true)
            .setUseRfc9112TransferEncoding(true);

    private final ClientConnection connection;
    private final Channel channel;
    private final ArrayDeque<Object> queued = new ArrayDeque<>(1);
    private @Nullable Exchange exchange;
    private boolean dequeuing;
    private boolean closed;
    private boolean tunnel;

    /** When the connection became idle, or when its incomplete request head started. */
    private long waitingSince = System.nanoTime();

    private boolean headStarted;

    // State of the current request.
    private boolean http10;
    private boolean headMethod;
    private boolean keepAlive;
    private boolean requestEnded = true;

    private Http1Client(ClientConnection connection) {
        this.connection = connection;
        this.channel = connection.channel();
    }

    static Http1Client install(ClientConnection connection) {
        Http1Client client = new Http1Client(connection);
        client.channel.pipeline().addLast(client.new Decoder(), client.new Encoder(), client);
        return client;
    }

    /** Notes when a request head starts. */
    private final class Decoder extends HttpRequestDecoder {
        Decoder() {
            super(DECODER);
        }

        @Override
        protected void decode(ChannelHandlerContext ctx, ByteBuf buffer, List<Object> out) throws Exception {
            super.decode(ctx, buffer, out);
            if (out.isEmpty() && exchange == null && !headStarted) {
                headStarted = true;
                waitingSince = System.nanoTime();
            }
        }
    }

    /** Writes no body in response to HEAD. */
    private final class Encoder extends HttpResponseEncoder {
        @Override
        protected boolean isContentAlwaysEmpty(HttpResponse response) {
            return headMethod || super.isContentAlwaysEmpty(response);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (closed) {
            ReferenceCountUtil.release(message);
        } else if (queued.isEmpty() && isReadyFor(message)) {
            dispatch(message);
        } else {
            queued.add(message);
            channel.config().setAutoRead(false);
            if (queued.size() > MAX_QUEUED) {
                abort();
            }
        }
    }

    private boolean isReadyFor(Object message) {
        return exchange == null || !(message instanceof HttpRequest);
    }

    private void dispatch(Object message) {
        if (message instanceof HttpRequest request) {
            begin(request);
        } else if (message instanceof ByteBuf bytes && exchange != null) {
            exchange.requestBody(bytes, false);
        } else if (message instanceof HttpContent content && exchange != null && !requestEnded) {
            if (content.decoderResult().isFailure()) {
                content.release();
                exchange.fail(ProxyError.BAD_REQUEST);
                return;
            }
            requestEnded = content instanceof LastHttpContent;
            exchange.requestBody(content.content(), requestEnded);
        } else {
            ReferenceCountUtil.release(message);
        }
    }

    private void begin(HttpRequest request) {
        boolean valid = request.decoderResult().isSuccess();
        headStarted = false;
        http10 = valid && request.protocolVersion().equals(HttpVersion.HTTP_1_0);
        headMethod = request.method().equals(HttpMethod.HEAD);
        keepAlive = valid && HttpUtil.isKeepAlive(request);
        boolean hasBody = !valid
                || request.headers().contains(HttpHeaderNames.TRANSFER_ENCODING)
                || (request.headers().contains(HttpHeaderNames.CONTENT_LENGTH)
                        && HttpUtil.getContentLength(request) > 0);
        requestEnded = !hasBody;
        Exchange started = new Exchange(this, request, hasBody);
        exchange = started;
        started.start();
        ReferenceCountUtil.release(request);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (exchange != null) {
            exchange.flushRequest();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (exchange != null) {
            exchange.clientWritabilityChanged();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        discardInput();
        if (exchange != null) {
            exchange.clientClosed();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        log.debug("client connection failed", cause);
        abort();
    }

    @Override
    public void sweep(long now, boolean draining) {
        long limit = headStarted ? Limits.HEAD_TIMEOUT : draining ? Limits.DRAINING_KEEP_ALIVE : Limits.KEEP_ALIVE;
        if (exchange == null && now - waitingSince > limit) {
            discardInput();
            channel.close();
        }
    }

    private void discardInput() {
        closed = true;
        while (!queued.isEmpty()) {
            ReferenceCountUtil.release(queued.remove());
        }
    }

    @Override
    public ClientConnection connection() {
        return connection;
    }

    @Override
    public Channel channel() {
        return channel;
    }

    @Override
    public String protocol() {
        return http10 ? "HTTP/1.0" : "HTTP/1.1";
    }

    @Override
    public void writeInterim(HttpResponse response) {
        if (!http10) {
            channel.write(response, channel.voidPromise());
            channel.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT, channel.voidPromise());
        }
    }

    @Override
    public void writeHead(HttpResponse response) {
        HttpHeaders headers = response.headers();
        int status = response.status().code();
        boolean bodiless = headMethod || status == 204 || status == 304;
        if (!bodiless && !headers.contains(HttpHeaderNames.CONTENT_LENGTH)) {
            if (http10) {
                keepAlive = false;
            } else {
                headers.add(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
            }
        }
        keepAlive &= requestEnded && !connection.loop().state().draining();
        if (!keepAlive || http10) {
            headers.add(HttpHeaderNames.CONNECTION, keepAlive ? HttpHeaderValues.KEEP_ALIVE : HttpHeaderValues.CLOSE);
        }
        channel.write(response, channel.voidPromise());
    }

    @Override
    public void writeBody(ByteBuf data) {
        channel.write(tunnel ? data : new DefaultHttpContent(data), channel.voidPromise());
    }

    @Override
    public ChannelFuture writeEnd(ByteBuf data, HttpHeaders trailers) {
        return channel.writeAndFlush(tunnel ? data : new DefaultLastHttpContent(data, trailers));
    }

    @Override
    public void switchProtocols(HttpResponse response) {
        if (!queued.isEmpty()) {
            // The client sent more requests instead of waiting for the handshake.
            abort();
            return;
        }
        keepAlive = false;
        tunnel = true;
        channel.writeAndFlush(response, channel.voidPromise());
        if (channel.isActive()) {
            channel.pipeline().remove(Encoder.class);
            channel.pipeline().remove(Decoder.class);
        }
    }

    @Override
    public void setReading(boolean reading) {
        channel.config().setAutoRead(reading && queued.isEmpty());
    }

    @Override
    public void completed() {
        exchange = null;
        waitingSince = System.nanoTime();
        if (!keepAlive) {
            discardInput();
            connection.closeGracefully();
        } else if (!dequeuing) {
            dequeue();
        }
    }

    /** A loop and not recursion: requests that the proxy answers itself complete within {@link #dispatch}. */
    private void dequeue() {
        dequeuing = true;
        while (!queued.isEmpty() && isReadyFor(queued.element())) {
            dispatch(queued.remove());
        }
        dequeuing = false;
        if (exchange != null) {
            exchange.flushRequest();
        } else {
            setReading(true);
        }
    }

    @Override
    public void abort() {
        discardInput();
        connection.reset();
    }
}
