package dev.vt.edge.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.http2.DefaultHttp2GoAwayFrame;
import io.netty.handler.codec.http2.DefaultHttp2WindowUpdateFrame;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.util.ReferenceCountUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An HTTP/2 connection of a client; each request is an {@link Http2Stream}. Runs on its loop. */
final class Http2Client extends ChannelInboundHandlerAdapter implements ClientConnection.Protocol {
    private static final Logger log = LoggerFactory.getLogger(Http2Client.class);
    private static final int MAX_STREAMS = 128;
    private static final int STREAM_WINDOW = 256 << 10;
    /** Larger than the stream window, so that one stalled upload does not block the others. */
    private static final int CONNECTION_WINDOW = 1 << 20;
    /** A browser resets all its streams at once when the user leaves a page. */
    private static final int MAX_RESETS = 400;

    private static final int RESET_WINDOW_SECONDS = 10;

    private final ClientConnection connection;
    private final Http2FrameCodec codec;
    private int streams;
    private long idleSince = System.nanoTime();
    private boolean goAwaySent;

    private Http2Client(ClientConnection connection) {
        this.connection = connection;
        this.codec = Http2FrameCodecBuilder.forServer()
                .initialSettings(new Http2Settings()
                        .maxConcurrentStreams(MAX_STREAMS)
                        .initialWindowSize(STREAM_WINDOW)
                        .maxHeaderListSize(Limits.MAX_REQUEST_LINE + Limits.MAX_REQUEST_HEADERS))
                .decoderEnforceMaxRstFramesPerWindow(MAX_RESETS, RESET_WINDOW_SECONDS)
                .build();
    }

    static Http2Client install(ClientConnection connection) {
        Http2Client client = new Http2Client(connection);
        connection
                .channel()
                .pipeline()
                .addLast(
                        // Responses that arrive in one round of the loop share a TLS record and a system call.
                        new FlushConsolidationHandler(MAX_STREAMS, true),
                        client.codec,
                        new Http2MultiplexHandler(client.new StreamInitializer()),
                        client);
        int window = client.codec
                .decoder()
                .flowController()
                .windowSize(client.codec.connection().connectionStream());
        if (window < CONNECTION_WINDOW) {
            connection.channel().writeAndFlush(new DefaultHttp2WindowUpdateFrame(CONNECTION_WINDOW - window));
        }
        return client;
    }

    /** Runs for each new stream. */
    private final class StreamInitializer extends ChannelInitializer<Http2StreamChannel> {
        @Override
        protected void initChannel(Http2StreamChannel stream) {
            streams++;
            stream.closeFuture().addListener(done -> {
                streams--;
                idleSince = System.nanoTime();
            });
            stream.pipeline().addLast(new Http2Stream(connection, stream));
        }
    }

    @Override
    public void sweep(long now, boolean draining) {
        Channel channel = connection.channel();
        if (streams == 0 && now - idleSince > (goAwaySent ? Limits.DRAINING_KEEP_ALIVE : Limits.KEEP_ALIVE)) {
            channel.close();
        } else if (draining && !goAwaySent) {
            // With the highest stream id: requests that are already on their way are still served (RFC 9113, 6.8).
            goAwaySent = true;
            idleSince = now;
            channel.writeAndFlush(
                    new DefaultHttp2GoAwayFrame(Http2Error.NO_ERROR).setExtraStreamIds(Integer.MAX_VALUE));
        }
    }

    /** Discards settings, pings and other frames that the codec has already handled. */
    @Override
    public void channelRead(ChannelHandlerContext ctx, Object frame) {
        ReferenceCountUtil.release(frame);
    }

    /** The codec itself responds to protocol violations with GOAWAY. */
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        log.debug("HTTP/2 connection failed", cause);
        if (Http2CodecUtil.getEmbeddedHttp2Exception(cause) == null) {
            connection.reset();
        }
    }
}
