package dev.vt.edge.http;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;

/** The responses that the proxy generates itself. They never include client input. */
final class LocalResponses {
    private static final int RETRY_AFTER_SECONDS = 5;

    private LocalResponses() {}

    static FullHttpResponse challenge(String keyAuthorization) {
        return response(HttpResponseStatus.OK, "text/plain", keyAuthorization);
    }

    static FullHttpResponse redirect(String location) {
        FullHttpResponse response = response(HttpResponseStatus.PERMANENT_REDIRECT, "text/plain", "");
        response.headers().add(HttpHeaderNames.LOCATION, location);
        return response;
    }

    static FullHttpResponse error(ProxyError error, String requestId) {
        FullHttpResponse response = page(error.status(), error.status().reasonPhrase(), error.explanation(), requestId);
        if (error == ProxyError.PASSWORD_REQUIRED) {
            response.headers().add(HttpHeaderNames.WWW_AUTHENTICATE, BasicAuth.CHALLENGE);
        }
        return response;
    }

    static FullHttpResponse maintenance(String message, String requestId) {
        return page(HttpResponseStatus.SERVICE_UNAVAILABLE, "Down for maintenance", message, requestId);
    }

    private static FullHttpResponse page(HttpResponseStatus status, String title, String text, String requestId) {
        String escaped = text.replace("&", "&amp;").replace("<", "&lt;");
        String page = """
                <!doctype html>
                <html lang="en">
                <meta charset="utf-8">
                <meta name="viewport" content="width=device-width, initial-scale=1">
                <title>%1$d %2$s</title>
                <style>
                :root { color-scheme: light dark }
                body { font: 1rem/1.5 system-ui, sans-serif; max-width: 34rem; margin: 22vh auto 0; padding: 0 1.5rem }
                h1 { font-size: 1.75rem; font-weight: 600; margin: 0 0 .5rem }
                footer { margin-top: 2rem; padding-top: 1rem; border-top: 1px solid #8885; font-size: .8rem; opacity: .7 }
                </style>
                <h1>%2$s</h1>
                <p>%3$s</p>
                <footer>Error %1$d &middot; request <code>%4$s</code></footer>
                </html>
                """.formatted(status.code(), title, escaped, requestId);
        FullHttpResponse response = response(status, "text/html; charset=utf-8", page);
        response.headers()
                .add(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE)
                .add(ForwardingHeaders.REQUEST_ID, requestId);
        if (status.equals(HttpResponseStatus.SERVICE_UNAVAILABLE)) {
            response.headers().addInt(HttpHeaderNames.RETRY_AFTER, RETRY_AFTER_SECONDS);
        }
        return response;
    }

    private static FullHttpResponse response(HttpResponseStatus status, String type, String body) {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        FullHttpResponse response =
                new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, Unpooled.wrappedBuffer(bytes));
        response.headers()
                .add(HttpHeaderNames.DATE, DateFormatter.format(Date.from(Instant.now())))
                .add(HttpHeaderNames.CONTENT_TYPE, type)
                .addInt(HttpHeaderNames.CONTENT_LENGTH, bytes.length);
        return response;
    }
}
