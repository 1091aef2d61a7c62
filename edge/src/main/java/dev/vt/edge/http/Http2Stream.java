package dev.vt.edge.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.DefaultHttp2ResetFrame;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2ResetFrame;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.handler.codec.http2.HttpConversionUtil;
import io.netty.util.AsciiString;
import io.netty.util.ReferenceCountUtil;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One request of an HTTP/2 client, converted to and from HTTP/1.1. Runs on its loop. */
final class Http2Stream extends ChannelInboundHandlerAdapter implements Downstream {
    private static final Logger log = LoggerFactory.getLogger(Http2Stream.class);

    private final ClientConnection connection;
    private final Http2StreamChannel channel;
    private @Nullable Exchange exchange;
    private boolean requestEnded;

    Http2Stream(ClientConnection connection, Http2StreamChannel channel) {
        this.connection = connection;
        this.channel = channel;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object frame) {
        if (frame instanceof Http2HeadersFrame headers) {
            requestEnded = headers.isEndStream();
            if (exchange == null) {
                exchange = new Exchange(this, toRequest(headers), !requestEnded);
                exchange.start();
            } else {
                exchange.requestBody(Unpooled.EMPTY_BUFFER, requestEnded);
            }
        } else if (frame instanceof Http2DataFrame data && exchange != null) {
            requestEnded = data.isEndStream();
            exchange.requestBody(data.content(), requestEnded);
        } else {
            ReferenceCountUtil.release(frame);
        }
    }

    /**
     * The conversion validates the method and the header names and values; the codec enforces {@code content-length}.
     */
    private HttpRequest toRequest(Http2HeadersFrame frame) {
        try {
            HttpRequest request =
                    HttpConversionUtil.toHttpRequest(channel.stream().id(), frame.headers(), true);
            HttpHeaders headers = request.headers()
                    .remove(HttpConversionUtil.ExtensionHeaderNames.STREAM_ID.text())
                    .remove(HttpConversionUtil.ExtensionHeaderNames.SCHEME.text())
                    .remove(HttpConversionUtil.ExtensionHeaderNames.PATH.text());
            if (!frame.isEndStream() && !headers.contains(HttpHeaderNames.CONTENT_LENGTH)) {
                headers.add(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
            }
            return request;
        } catch (Http2Exception | RuntimeException e) {
            HttpRequest invalid = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/");
            invalid.setDecoderResult(DecoderResult.failure(e));
            return invalid;
        }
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
        if (exchange != null) {
            exchange.clientClosed();
        }
    }

    /** A reset by the client arrives as an event; paused reading would otherwise delay the close. */
    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof Http2ResetFrame && exchange != null) {
            exchange.clientClosed();
            setReading(true);
        }
        ReferenceCountUtil.release(event);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        log.debug("HTTP/2 stream failed", cause);
        Http2Exception violation = Http2CodecUtil.getEmbeddedHttp2Exception(cause);
        reset(violation == null ? Http2Error.INTERNAL_ERROR : violation.error());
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
        return "HTTP/2";
    }

    @Override
    public void writeInterim(HttpResponse response) {
        writeHead(response);
        channel.flush();
    }

    @Override
    public void writeHead(HttpResponse response) {
        Http2Headers headers =
                convert(response.headers()).status(response.status().codeAsText());
        channel.write(new DefaultHttp2HeadersFrame(headers));
    }

    /** Skips validation, which the HTTP/1.1 decoder has already done. */
    private static Http2Headers convert(HttpHeaders from) {
        Http2Headers headers = new DefaultHttp2Headers(false);
        for (Iterator<Map.Entry<CharSequence, CharSequence>> all = from.iteratorCharSequence(); all.hasNext(); ) {
            Map.Entry<CharSequence, CharSequence> header = all.next();
            headers.add(AsciiString.of(header.getKey()).toLowerCase(), header.getValue());
        }
        return headers;
    }

    @Override
    public void writeBody(ByteBuf data) {
        channel.write(new DefaultHttp2DataFrame(data));
    }

    @Override
    public ChannelFuture writeEnd(ByteBuf data, HttpHeaders trailers) {
        if (trailers.isEmpty()) {
            return channel.writeAndFlush(new DefaultHttp2DataFrame(data, true));
        }
        writeBody(data);
        return channel.writeAndFlush(new DefaultHttp2HeadersFrame(convert(trailers), true));
    }

    @Override
    public void switchProtocols(HttpResponse response) {
        throw new IllegalStateException("the codec refuses HTTP/2 requests with an Upgrade header");
    }

    @Override
    public void setReading(boolean reading) {
        channel.config().setAutoRead(reading);
    }

    @Override
    public void completed() {
        if (!requestEnded) {
            setReading(true);
            channel.eventLoop().schedule(() -> reset(Http2Error.NO_ERROR), Limits.LINGER, TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public void abort() {
        reset(Http2Error.INTERNAL_ERROR);
    }

    private void reset(Http2Error error) {
        if (channel.isActive()) {
            channel.writeAndFlush(new DefaultHttp2ResetFrame(error));
            channel.close();
        }
    }
}
