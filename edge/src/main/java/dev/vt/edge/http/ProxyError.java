package dev.vt.edge.http;

import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.Locale;

/**
 * The reason why the proxy returned an error page or aborted a response. The lower-case name appears in the access log.
 */
enum ProxyError {
    BAD_REQUEST(400, "The request is malformed or ambiguous."),
    PASSWORD_REQUIRED(401, "This site needs a password."),
    ADDRESS_DENIED(403, "This site is not available from your network address."),
    NO_ROUTE(404, "No application is configured for this address."),
    CLIENT_TIMEOUT(408, "The request did not arrive in time."),
    BODY_TOO_LARGE(413, "The request is larger than this site accepts."),
    URI_TOO_LONG(414, "The address is too long."),
    MISDIRECTED(421, "This connection cannot serve the requested host. Open a new connection."),
    HEADERS_TOO_LARGE(431, "The request has too many or too large headers. Clearing this site's cookies may help."),
    METHOD_NOT_SUPPORTED(501, "The request method is not supported."),
    BACKEND_FAILED(502, "The application closed the connection or sent an invalid response."),
    NO_BACKEND(503, "The application is not running or not ready yet. Try again in a few seconds."),
    CONNECT_FAILED(503, "The application does not accept connections. Try again in a few seconds."),
    ROUTE_LIMIT(503, "The application has too many requests in progress. Try again in a few seconds."),
    ROUTE_DELETED(503, "The application is no longer served at this address."),
    BACKEND_TIMEOUT(504, "The application did not respond in time.");

    private final int status;
    private final String explanation;

    ProxyError(int status, String explanation) {
        this.status = status;
        this.explanation = explanation;
    }

    HttpResponseStatus status() {
        return HttpResponseStatus.valueOf(status);
    }

    String explanation() {
        return explanation;
    }

    String reason() {
        return name().toLowerCase(Locale.ROOT);
    }
}
