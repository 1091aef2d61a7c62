package dev.vt.edge.http;

import dev.vt.edge.table.Backend;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequestEncoder;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.util.ReferenceCountUtil;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One connection to a backend: attached to an exchange, or idle in the pool. Runs on its loop. */
final class BackendConnection extends ChannelInboundHandlerAdapter {
    private static final Logger log = LoggerFactory.getLogger(BackendConnection.class);
    /** Scripts often end lines with a bare line feed; the response is encoded again for the client. */
    private static final HttpDecoderConfig DECODER = new HttpDecoderConfig()
            .setMaxHeaderSize(Limits.MAX_RESPONSE_HEADERS)
            .setMaxChunkSize(Limits.MAX_CHUNK)
            .setStrictLineParsing(false);

    private final BackendPool pool;
    private final EventLoop executor;
    private final Backend backend;
    private final EpollSocketChannel channel = new EpollSocketChannel();
    private final @Nullable Http2Backend http2;
    /** The HTTP/2 stream of the current exchange. */
    private @Nullable Channel stream;

    private @Nullable Exchange exchange;
    private boolean responseStarted;
    private boolean returning;
    private long idleSince;

    BackendConnection(BackendPool pool, EventLoop executor, Backend backend, boolean http2) {
        this.pool = pool;
        this.executor = executor;
        this.backend = backend;
        this.http2 = http2 ? Http2Backend.install(channel) : null;
    }

    ChannelFuture connect(Duration timeout) {
        channel.config()
                .setConnectTimeoutMillis((int) timeout.toMillis())
                .setWriteBufferWaterMark(Limits.WRITE_BUFFER)
                // A backend may answer and close before it has read the body; a failed write must not lose that answer.
                .setAutoClose(false);
        if (http2 == null) {
            channel.pipeline().addLast(new HttpRequestEncoder(), new Decoder(), this);
        }
        executor.register(channel);
        ChannelFuture connected = channel.connect(backend.address());
        if (http2 == null) {
            return connected;
        }
        // The codec sends its preface only after the listeners of the connect have run.
        ChannelPromise greeted = channel.newPromise();
        connected.addListener(done -> executor.execute(() -> {
            if (done.isSuccess()) {
                greeted.trySuccess();
            } else {
                greeted.tryFailure(done.cause());
            }
        }));
        return greeted;
    }

    /** A response decoder that handles bodiless responses and rejects unsolicited bytes. */
    private final class Decoder extends HttpResponseDecoder {
        Decoder() {
            super(DECODER);
        }

        @Override
        protected void decode(ChannelHandlerContext ctx, ByteBuf buffer, List<Object> out) throws Exception {
            if (exchange == null) {
                // They would become the response to another client's request.
                buffer.skipBytes(buffer.readableBytes());
                close();
                return;
            }
            responseStarted = true;
            super.decode(ctx, buffer, out);
        }

        @Override
        protected boolean isContentAlwaysEmpty(HttpMessage message) {
            return ((HttpResponse) message).status().code() < 200
                    || (exchange != null && exchange.isHead())
                    || super.isContentAlwaysEmpty(message);
        }
    }

    /** Passes the events of a stream to the connection for as long as it is the current one. */
    private final class StreamReader extends ChannelInboundHandlerAdapter {
        private boolean isCurrent(ChannelHandlerContext ctx) {
            return ctx.channel().equals(stream);
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            if (isCurrent(ctx)) {
                responseStarted = true;
                BackendConnection.this.channelRead(ctx, message);
            } else {
                ReferenceCountUtil.release(message);
            }
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext ctx) {
            if (isCurrent(ctx)) {
                BackendConnection.this.channelReadComplete(ctx);
            }
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext ctx) {
            if (isCurrent(ctx)) {
                BackendConnection.this.channelWritabilityChanged(ctx);
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            if (isCurrent(ctx)) {
                ended();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            if (isCurrent(ctx)) {
                BackendConnection.this.exceptionCaught(ctx, cause);
            }
        }
    }

    /** @return false if the connection has closed and cannot carry the request */
    boolean attach(Exchange owner) {
        stream = http2 == null ? null : http2.openStream(new StreamReader());
        exchange = owner;
        responseStarted = false;
        backend.opened();
        return http2 == null || stream != null;
    }

    private void detach() {
        if (exchange != null) {
            exchange = null;
            stream = null;
            backend.state().closed();
        }
    }

    /**
     * Returns the connection to the pool at the end of the current read, once it is known that no bytes followed the
     * response.
     */
    void release() {
        detach();
        if (http2 == null) {
            returning = true;
            channel.config().setAutoRead(true);
        } else {
            idleSince = System.nanoTime();
            pool.put(this);
        }
    }

    void close() {
        detach();
        returning = false;
        channel.close();
    }

    /** Flushes pending writes, with a timeout, and closes the connection. */
    void flushAndClose() {
        detach();
        ChannelFuture flushed = channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        if (!flushed.isDone()) {
            executor.schedule(this::close, Limits.CLIENT_STALL, TimeUnit.NANOSECONDS);
        }
    }

    /** After a 101 response the decoder passes bytes through automatically. */
    void switchProtocols() {
        channel.pipeline().remove(HttpRequestEncoder.class);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        Exchange owner = exchange;
        if (owner == null) {
            ReferenceCountUtil.release(message);
        } else if (message instanceof HttpResponse head) {
            owner.responseHead(head);
            ReferenceCountUtil.release(head);
        } else if (message instanceof HttpContent content) {
            owner.responseBody(content);
        } else {
            owner.responseBytes((ByteBuf) message);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (exchange != null) {
            exchange.flushResponse();
        } else if (returning) {
            returning = false;
            idleSince = System.nanoTime();
            pool.put(this);
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (exchange != null) {
            exchange.updateClientReading();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        ended();
    }

    /**
     * Ends the exchange before {@link #channelInactive}, where the decoder would mistake a reset for the end of a body.
     */
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        log.debug("backend connection failed backend={}", backend.instanceId(), cause);
        ended();
    }

    /** Closes the connection, and lets its exchange retry or fail. */
    void ended() {
        Exchange owner = exchange;
        close();
        if (owner != null) {
            owner.backendClosed(responseStarted);
        }
    }

    /** Returns the channel that carries the messages of the current exchange. */
    Channel channel() {
        return stream != null ? stream : channel;
    }

    boolean isUsable() {
        return channel.isActive() && (http2 == null || http2.takesStreams());
    }

    boolean isHttp2() {
        return http2 != null;
    }

    Backend backend() {
        return backend;
    }

    long idleSince() {
        return idleSince;
    }
}
