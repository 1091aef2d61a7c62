package dev.vt.edge.relay;

import java.util.Locale;

/** The classification of the first bytes on a {@code tls} listener, as it appears in metrics. */
public enum HelloKind {
    NAME,
    /** An Encrypted Client Hello, routed by its outer name. */
    ECH,
    NO_NAME,
    /** A server name that is not a valid hostname. */
    BAD_NAME,
    BAD_HELLO,
    NOT_TLS,
    TIMEOUT,
    TOO_BIG,
    EOF;

    private final String word = name().toLowerCase(Locale.ROOT);

    public String word() {
        return word;
    }
}
