package dev.vt.edge.http;

import dev.vt.api.edge.EdgeTable;
import dev.vt.edge.table.HttpOptions;
import dev.vt.edge.table.Route;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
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

    record Maintenance(RequestTarget target, Route route) implements Decision {}

    record Refuse(@Nullable RequestTarget target, ProxyError error) implements Decision {}

    /** @param serverName the SNI name; empty on the plain HTTP port */
    static Decision decide(HttpRequest request, int port, String serverName, Visitor visitor, ProxyState state) {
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
        Decision routed =
                serverName.isEmpty() ? plain(target, visitor, state) : secure(target, port, serverName, state);
        return routed instanceof Forward forward ? admit(forward, request, visitor) : routed;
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

    private static Decision plain(RequestTarget target, Visitor visitor, ProxyState state) {
        if (state.table().http().serves(EdgeTable.Route.PLAIN_PORT, target.hostname())) {
            return route(target, EdgeTable.Route.PLAIN_PORT, state);
        }
        int port = state.table().http().httpsPort(target.hostname());
        if (port == 0) {
            return new Refuse(target, ProxyError.NO_ROUTE);
        }
        if (visitor.forwardedHttps()) {
            return route(target, port, state);
        }
        String authority = port == STANDARD_HTTPS_PORT ? target.hostname() : target.hostname() + ":" + port;
        return new Answer(target, LocalResponses.redirect("https://" + authority + target.uri()));
    }

    private static Decision secure(RequestTarget target, int port, String serverName, ProxyState state) {
        String hostname = target.hostname();
        // A browser reuses a connection for every name of its certificate; after 421 it opens a new one.
        // A name under a wildcard could have a passthrough route, which only a new connection reaches.
        if (!hostname.equals(serverName)
                && !(state.certificates().shareCertificate(hostname, serverName)
                        && state.table().http().servesWithoutWildcard(port, hostname))) {
            return new Refuse(target, ProxyError.MISDIRECTED);
        }
        if (state.certificates().context(hostname) == null) {
            // The connection has the placeholder certificate, which is only for challenges.
            return new Refuse(target, ProxyError.MISDIRECTED);
        }
        return route(target, port, state);
    }

    private static Decision route(RequestTarget target, int port, ProxyState state) {
        Route route = state.table().http().match(port, target.hostname(), target.routingPath());
        if (route == null) {
            return new Refuse(target, ProxyError.NO_ROUTE);
        }
        if (!route.pathPrefix().isEmpty() && target.hasHiddenParentSegment()) {
            return new Refuse(target, ProxyError.BAD_REQUEST);
        }
        return new Forward(target, route);
    }

    /** Applies the options with which a route refuses or answers a request. */
    private static Decision admit(Forward forward, HttpRequest request, Visitor visitor) {
        RequestTarget target = forward.target();
        HttpOptions options = forward.route().options();
        if (!options.allow().isEmpty() && !options.allow().contains(visitor.address())) {
            return new Refuse(target, ProxyError.ADDRESS_DENIED);
        }
        if (!options.passwordSha256().isEmpty() && !BasicAuth.matches(request.headers(), options.passwordSha256())) {
            return new Refuse(target, ProxyError.PASSWORD_REQUIRED);
        }
        if (!options.maintenance().isEmpty()) {
            return new Maintenance(target, forward.route());
        }
        if (!options.redirectTo().isEmpty()) {
            RequestTarget kept =
                    options.stripPrefix() ? target.withoutPrefix(forward.route().pathPrefix()) : target;
            return new Answer(target, LocalResponses.redirect(options.redirectTo() + kept.uri()));
        }
        if (options.maxBodyBytes() < Long.MAX_VALUE
                && HttpUtil.getContentLength(request, 0L) > options.maxBodyBytes()) {
            return new Refuse(target, ProxyError.BODY_TOO_LARGE);
        }
        return forward;
    }
}
