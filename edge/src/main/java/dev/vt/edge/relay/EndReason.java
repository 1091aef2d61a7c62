package dev.vt.edge.relay;

import java.util.Locale;

/** The reason why a connection ended, as it appears in the access log and in metrics. */
public enum EndReason {
    CLIENT_FIN,
    BACKEND_FIN,
    CLIENT_RST,
    BACKEND_RST,
    IDLE,
    LIMIT_EDGE,
    LIMIT_ROUTE,
    LIMIT_CLIENT,
    DRAIN,
    /** The route was deleted and is configured to terminate its connections. */
    ROUTE_DELETED,
    NO_BACKEND,
    CONNECT_FAILED,
    BAD_PROXY_HEADER,
    NOT_TLS,
    BAD_HELLO,
    UNKNOWN_NAME,
    SNIFF_TIMEOUT,
    TOO_BIG,
    EOF,
    NO_ROUTE,
    /** The HTTP proxy served it and closed it. */
    HTTP_CLOSED,
    /** The HTTP proxy did not accept it in time, or exited while it was open. */
    HTTP_PROXY_DOWN,
    INTERNAL;

    private final String word = name().toLowerCase(Locale.ROOT);

    public String word() {
        return word;
    }
}
