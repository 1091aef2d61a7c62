package dev.vt.edge.sniff;

/** The result of inspecting the first bytes of a connection for a TLS ClientHello. */
public sealed interface Sniffed {
    Sniffed MORE = new More();
    Sniffed NOT_TLS = new NotTls();
    Sniffed TOO_BIG = new TooBig();
    Sniffed BAD_NAME = new BadName();

    /** More bytes are needed. */
    record More() implements Sniffed {}

    /**
     * A ClientHello with one server name.
     *
     * @param name the normalized hostname, which may not match any route
     * @param encrypted whether it is an Encrypted Client Hello, in which case the name is the outer one
     */
    record Name(String name, boolean encrypted) implements Sniffed {}

    /** A ClientHello whose server name is missing, empty or an IP literal. */
    record NoName(boolean encrypted) implements Sniffed {}

    /** A ClientHello whose server name is neither a hostname nor an IP address, so it cannot match a route. */
    record BadName() implements Sniffed {}

    /**
     * A malformed ClientHello.
     *
     * @param why a diagnostic that is never sent to the client
     */
    record BadHello(String why) implements Sniffed {}

    /** Data that does not start with a TLS record. */
    record NotTls() implements Sniffed {}

    /** A ClientHello that exceeds the size limit. */
    record TooBig() implements Sniffed {}
}
