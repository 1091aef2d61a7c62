package dev.vt.edge.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.AsciiString;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A request as it is sent to backends. It buffers the body until there is a connection, and retains a small body of an
 * idempotent request for retries. Request trailers are dropped, because they could carry forwarding headers. Runs on
 * its loop.
 */
final class OutboundRequest {
    private static final Set<HttpMethod> IDEMPOTENT =
            Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS, HttpMethod.PUT, HttpMethod.DELETE);
    private static final Set<HttpMethod> WITH_CONTENT = Set.of(HttpMethod.POST, HttpMethod.PUT, HttpMethod.PATCH);
    private static final AsciiString HOST = AsciiString.cached("Host");
    /** Counted for each piece of a body, so that tiny pieces are bounded too. */
    private static final int PIECE_OVERHEAD = 256;

    private final HttpRequest head;
    private final boolean hasBody;
    private final boolean webSocket;
    private final List<ByteBuf> retained = new ArrayList<>(0);
    private long retainedBytes;
    private boolean expectsContinue;
    private boolean retryable;
    private boolean ended;
    private @Nullable Channel backend;

    /** Rewrites the client's head in place. */
    OutboundRequest(HttpRequest request, boolean hasBody, RequestTarget target) {
        HttpHeaders headers = request.headers();
        HttpMethod method = request.method();
        this.head = request;
        this.hasBody = hasBody;
        this.ended = !hasBody;
        this.retryable = IDEMPOTENT.contains(method);
        this.expectsContinue = hasBody && HttpUtil.is100ContinueExpected(request);
        this.webSocket = !hasBody && method.equals(HttpMethod.GET) && HopByHop.isWebSocket(headers);
        HopByHop.remove(headers);
        headers.remove(HttpHeaderNames.EXPECT).remove(HttpHeaderNames.TRAILER);
        if (!target.authority().equals(headers.get(HOST))) {
            headers.set(HOST, target.authority());
        }
        if (webSocket) {
            HopByHop.addWebSocket(headers);
        } else if (hasBody && !headers.contains(HttpHeaderNames.CONTENT_LENGTH)) {
            headers.add(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        } else if (!hasBody && (WITH_CONTENT.contains(method) || headers.contains(HttpHeaderNames.CONTENT_LENGTH))) {
            headers.set(HttpHeaderNames.CONTENT_LENGTH, HttpHeaderValues.ZERO);
        }
        request.setProtocolVersion(HttpVersion.HTTP_1_1).setUri(target.uri());
    }

    /** Writes the head and the body so far, without a flush; the rest of the body follows as it arrives. */
    void sendTo(Channel channel) {
        backend = channel;
        if (!hasBody) {
            channel.write(new DefaultFullHttpRequest(
                    head.protocolVersion(),
                    head.method(),
                    head.uri(),
                    Unpooled.EMPTY_BUFFER,
                    head.headers(),
                    EmptyHttpHeaders.INSTANCE));
            return;
        }
        channel.write(head);
        List<ByteBuf> pieces = retained.stream().map(ByteBuf::retainedDuplicate).toList();
        if (!retryable || isFull()) {
            forget();
        }
        boolean whole = ended;
        pieces.forEach(piece -> channel.write(new DefaultHttpContent(piece)));
        if (whole) {
            channel.write(LastHttpContent.EMPTY_LAST_CONTENT);
        }
    }

    /** Resumes buffering the body after the backend connection has closed. */
    void detach() {
        backend = null;
    }

    void add(ByteBuf data, boolean last) {
        ended = last;
        if (backend == null || retryable) {
            retained.add(backend == null ? data : data.retainedDuplicate());
            retainedBytes += data.readableBytes() + PIECE_OVERHEAD;
        }
        if (backend != null) {
            if (isFull()) {
                forget();
            }
            backend.write(last ? new DefaultLastHttpContent(data) : new DefaultHttpContent(data));
        }
    }

    /** Releases the retained body; the request can no longer be retried. */
    void forget() {
        retryable = false;
        retained.forEach(ByteBuf::release);
        retained.clear();
        retainedBytes = 0;
    }

    /** True once: the proxy answers {@code Expect} itself, because HTTP/1.0 backends never would. */
    boolean takeExpectation() {
        boolean expected = expectsContinue && !ended;
        expectsContinue = false;
        return expected;
    }

    boolean isFull() {
        return retainedBytes > Limits.MAX_REPLAY_BYTES;
    }

    boolean isRetryable() {
        return retryable;
    }

    /** Whether it will still be retryable when all of it has been sent. */
    boolean staysRetryable() {
        return retryable && (!hasBody || HttpUtil.getContentLength(head, Long.MAX_VALUE) < Limits.MAX_REPLAY_BYTES / 2);
    }

    boolean isWebSocket() {
        return webSocket;
    }

    boolean hasEnded() {
        return ended;
    }

    /** Some servers ignore the body of a GET and would read it as the start of the next client's request. */
    boolean leavesConnectionClean() {
        return ended && (!hasBody || WITH_CONTENT.contains(head.method()));
    }
}
