package dev.vt.edge.relay;

import java.util.Locale;

/** Why a connection ended; the word in the access log and in metrics. */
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
    /** And it says that its connections end with it (C5). */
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
    /** The HTTP proxy did not take it in time, or exited while it was open. */
    HTTP_PROXY_DOWN,
    INTERNAL;

    private final String word = name().toLowerCase(Locale.ROOT);

    public String word() {
        return word;
    }
}
