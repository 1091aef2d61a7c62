package dev.vt.edge.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2GoAwayFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import io.netty.handler.codec.http2.HttpConversionUtil;
import io.netty.util.ReferenceCountUtil;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * HTTP/2 without TLS on a backend's socket. Its streams read and write HTTP/1.1 messages, and only one is open at a time, so the connection is
 * pooled like any other. Runs on its loop.
 */
final class Http2Backend extends ChannelInboundHandlerAdapter {
    private static final Logger log = LoggerFactory.getLogger(Http2Backend.class);

    private final Channel socket;
    private boolean goingAway;

    private Http2Backend(Channel socket) {
        this.socket = socket;
    }

    static Http2Backend install(Channel socket) {
        Http2Backend backend = new Http2Backend(socket);
        socket.pipeline()
                .addLast(
                        Http2FrameCodecBuilder.forClient()
                                .initialSettings(Http2Settings.defaultSettings()
                                        .pushEnabled(false)
                                        .maxHeaderListSize(Limits.MAX_RESPONSE_HEADERS))
                                .gracefulShutdownTimeoutMillis(0)
                                .build(),
                        new Http2MultiplexHandler(new NoPush()),
                        backend);
        return backend;
    }

    /** Returns null if the connection has closed. */
    @Nullable
    Channel openStream(ChannelHandler reader) {
        // Completes before it returns, because this is the loop's thread.
        Channel stream = new Http2StreamChannelBootstrap(socket)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, Limits.WRITE_BUFFER)
                .open()
                .getNow();
        if (stream != null) {
            stream.pipeline().addLast(new Http2StreamFrameToHttpObjectCodec(false), new Responses(), reader);
        }
        return stream;
    }

    boolean takesStreams() {
        return !goingAway;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object frame) {
        goingAway |= frame instanceof Http2GoAwayFrame;
        ReferenceCountUtil.release(frame);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        log.debug("HTTP/2 connection to a backend failed", cause);
        ctx.close();
    }

    /** The handler of streams that a backend opens, which the settings forbid. */
    @ChannelHandler.Sharable
    private static final class NoPush extends ChannelInboundHandlerAdapter {}

    /** Delivers each response as a head and a body, as the HTTP/1.1 decoder does. */
    private static final class Responses extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            if (message instanceof HttpResponse head) {
                head.headers().remove(HttpConversionUtil.ExtensionHeaderNames.STREAM_ID.text());
            }
            if (!(message instanceof FullHttpResponse whole)) {
                ctx.fireChannelRead(message);
                return;
            }
            LastHttpContent end = new DefaultLastHttpContent(whole.content());
            // A gRPC error may consist of headers alone. Clients accept a status only in the frame that ends the
            // stream.
            if (whole.headers().contains("grpc-status")) {
                for (String name : List.copyOf(whole.headers().names())) {
                    if (!name.startsWith("content-")) {
                        end.trailingHeaders().add(name, whole.headers().getAll(name));
                        whole.headers().remove(name);
                    }
                }
            }
            ctx.fireChannelRead(new DefaultHttpResponse(whole.protocolVersion(), whole.status(), whole.headers()));
            ctx.fireChannelRead(end);
        }
    }
}
