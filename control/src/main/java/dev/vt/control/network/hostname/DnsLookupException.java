package dev.vt.control.network.hostname;

/** The DNS could not be asked; another time it may be. */
public final class DnsLookupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DnsLookupException(String name, Throwable cause) {
        super("DNS records of " + name + " could not be looked up", cause);
    }
}
