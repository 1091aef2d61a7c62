package dev.vt.edge.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/** Compresses one response with gzip. Each piece is flushed, so a streamed response is not delayed. Runs on its loop. */
final class Compression {
    private static final int MIN_BYTES = 1024;
    private static final int BUFFER_BYTES = 8192;
    private static final Pattern TEXT = Pattern.compile(
            "(?i)(?:text/(?!event-stream)[^;]+|application/(?:json|javascript|xml|wasm)|[^;]+\\+(?:json|xml)) *(?:;.*)?");
    private static final Pattern GZIP = Pattern.compile("(?i)(?:^|,) *gzip *(?:$|,|; *q=(?!0(?:\\.0*)? *(?:$|,)))");

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final GZIPOutputStream gzip;

    /** Changes the headers to those of the compressed response. */
    Compression(HttpHeaders response) {
        response.remove(HttpHeaderNames.CONTENT_LENGTH)
                .remove(HttpHeaderNames.ACCEPT_RANGES)
                .set(HttpHeaderNames.CONTENT_ENCODING, HttpHeaderValues.GZIP);
        String tag = response.get(HttpHeaderNames.ETAG);
        if (tag != null && !tag.startsWith("W/")) {
            response.set(HttpHeaderNames.ETAG, "W/" + tag);
        }
        try {
            gzip = new GZIPOutputStream(output, BUFFER_BYTES, true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static boolean suits(HttpResponse response) {
        HttpHeaders headers = response.headers();
        return response.status().code() == 200
                && !headers.contains(HttpHeaderNames.CONTENT_ENCODING)
                && !headers.containsValue(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_TRANSFORM, true)
                && HttpUtil.getContentLength(response, Long.MAX_VALUE) >= MIN_BYTES
                && TEXT.matcher(headers.get(HttpHeaderNames.CONTENT_TYPE, "")).matches();
    }

    static boolean isAccepted(HttpHeaders request) {
        return GZIP.matcher(String.join(",", request.getAll(HttpHeaderNames.ACCEPT_ENCODING)))
                .find();
    }

    /** Releases the input, and returns the compressed bytes. */
    ByteBuf encode(ByteBuf data, boolean last) {
        try {
            data.readBytes(gzip, data.readableBytes());
            if (last) {
                gzip.finish();
            } else {
                gzip.flush();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            data.release();
        }
        ByteBuf compressed = Unpooled.wrappedBuffer(output.toByteArray());
        output.reset();
        return compressed;
    }

    /** Frees the native memory. */
    void close() {
        try {
            gzip.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
