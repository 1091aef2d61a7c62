package dev.vt.control.network.hostname;

/** A DNS lookup failed. A later attempt may succeed. */
public final class DnsLookupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DnsLookupException(String name, Throwable cause) {
        super("DNS records of " + name + " could not be looked up", cause);
    }
}
