package dev.vt.edge.http;

import dev.vt.edge.table.Route;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides what happens to a request, from its head alone. Pure. */
final class RequestRouter {
    private static final String CHALLENGE_PATH = "/.well-known/acme-challenge/";
    private static final int STANDARD_HTTPS_PORT = 443;

    private RequestRouter() {}

    /** The outcome; the target is null if the request is too malformed to have one. */
    sealed interface Decision {
        @Nullable
        RequestTarget target();
    }

    record Forward(RequestTarget target, Route route) implements Decision {}

    record Answer(RequestTarget target, FullHttpResponse response) implements Decision {}

    record Refuse(@Nullable RequestTarget target, ProxyError error) implements Decision {}

    /** @param serverName the SNI name; empty on the plain HTTP port */
    static Decision decide(HttpRequest request, int port, String serverName, ProxyState state) {
        ProxyError malformed = validate(request);
        if (malformed != null) {
            return new Refuse(null, malformed);
        }
        boolean mayOmitHost = request.protocolVersion().equals(HttpVersion.HTTP_1_0);
        String host = onlyHost(request.headers(), mayOmitHost ? serverName : "");
        RequestTarget target = host == null ? null : RequestTarget.parse(request.uri(), host);
        if (target == null) {
            return new Refuse(null, ProxyError.BAD_REQUEST);
        }
        // Also over TLS: a CDN in front of the edge may redirect the CA there, or forward every request by HTTPS.
        String answer = keyAuthorization(target, state);
        if (answer != null) {
            return new Answer(target, LocalResponses.challenge(answer));
        }
        return serverName.isEmpty() ? plain(target, state) : secure(target, port, serverName, state);
    }

    /** Netty's decoder has refused ambiguous lengths, invalid names and values, and bare line feeds. */
    private static @Nullable ProxyError validate(HttpRequest request) {
        Throwable failure = request.decoderResult().cause();
        if (failure instanceof TooLongHttpLineException) {
            return ProxyError.URI_TOO_LONG;
        }
        HttpHeaders headers = request.headers();
        if (failure instanceof TooLongHttpHeaderException || headers.size() > Limits.MAX_HEADER_FIELDS) {
            return ProxyError.HEADERS_TOO_LARGE;
        }
        HttpVersion version = request.protocolVersion();
        if (failure != null || !(version.equals(HttpVersion.HTTP_1_1) || version.equals(HttpVersion.HTTP_1_0))) {
            return ProxyError.BAD_REQUEST;
        }
        if (headers.contains(HttpHeaderNames.TRANSFER_ENCODING)) {
            List<String> codings = headers.getAll(HttpHeaderNames.TRANSFER_ENCODING);
            if (codings.size() > 1 || !HttpHeaderValues.CHUNKED.contentEqualsIgnoreCase(codings.getFirst())) {
                return ProxyError.BAD_REQUEST;
            }
        }
        return request.method().equals(HttpMethod.CONNECT) ? ProxyError.METHOD_NOT_SUPPORTED : null;
    }

    /** @return null if there are several */
    private static @Nullable String onlyHost(HttpHeaders headers, String otherwise) {
        Iterator<String> hosts = headers.valueStringIterator(HttpHeaderNames.HOST);
        String first = hosts.hasNext() ? hosts.next() : otherwise;
        return hosts.hasNext() ? null : first;
    }

    private static @Nullable String keyAuthorization(RequestTarget target, ProxyState state) {
        if (!target.path().startsWith(CHALLENGE_PATH)) {
            return null;
        }
        String token = target.path().substring(CHALLENGE_PATH.length());
        String answer = state.certificates().keyAuthorization(target.hostname(), token);
        return answer != null ? answer : state.challengeFiles().keyAuthorization(token);
    }

    private static Decision plain(RequestTarget target, ProxyState state) {
        int port = state.table().http().httpsPort(target.hostname());
        if (port == 0) {
            return new Refuse(target, ProxyError.NO_ROUTE);
        }
        String authority = port == STANDARD_HTTPS_PORT ? target.hostname() : target.hostname() + ":" + port;
        return new Answer(target, LocalResponses.redirect("https://" + authority + target.uri()));
    }

    private static Decision secure(RequestTarget target, int port, String serverName, ProxyState state) {
        String hostname = target.hostname();
        // A browser reuses a connection for every name of its certificate; after 421 it opens a new one.
        if (!hostname.equals(serverName)
                && !(state.certificates().shareCertificate(hostname, serverName)
                        && state.table().http().serves(port, hostname))) {
            return new Refuse(target, ProxyError.MISDIRECTED);
        }
        if (state.certificates().context(hostname) == null) {
            // The connection has the placeholder certificate, which is only for challenges.
            return new Refuse(target, ProxyError.MISDIRECTED);
        }
        Route route = state.table().http().match(port, hostname, target.routingPath());
        if (route == null) {
            return new Refuse(target, ProxyError.NO_ROUTE);
        }
        if (!route.pathPrefix().isEmpty() && target.hasHiddenParentSegment()) {
            return new Refuse(target, ProxyError.BAD_REQUEST);
        }
        return new Forward(target, route);
    }
}
