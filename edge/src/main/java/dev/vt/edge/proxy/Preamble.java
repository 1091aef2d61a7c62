package dev.vt.edge.proxy;

import java.net.InetSocketAddress;

/** The result of parsing the PROXY header at the start of a connection from a trusted proxy. */
public sealed interface Preamble {
    Preamble MORE = new More();

    /** More bytes are needed. */
    record More() implements Preamble {}

    /**
     * A connection made on behalf of a client.
     *
     * @param length the header's length in bytes; the client's data follows it
     */
    record Proxied(InetSocketAddress source, InetSocketAddress destination, int length) implements Preamble {}

    /** The proxy's own connection, such as a health check, or one whose addresses are not IP addresses. */
    record Local(int length) implements Preamble {}

    /**
     * An invalid header.
     *
     * @param why a diagnostic that is never sent to the peer
     */
    record Bad(String why) implements Preamble {}
}
