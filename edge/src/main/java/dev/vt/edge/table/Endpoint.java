package dev.vt.edge.table;

import java.util.Comparator;

/**
 * An address and port on which the edge listens.
 *
 * @param address an environment's dedicated IPv4 address; empty for the edge's shared listen address
 */
public record Endpoint(int port, String address, boolean udp) implements Comparable<Endpoint> {
    private static final String ANY_IPV4 = "0.0.0.0";
    private static final Comparator<Endpoint> ORDER = Comparator.comparingInt(Endpoint::port)
            .thenComparing(Endpoint::address)
            .thenComparing(Endpoint::udp);

    /** A TCP endpoint. */
    public Endpoint(int port, String address) {
        this(port, address, false);
    }

    Endpoint overUdp() {
        return new Endpoint(port, address, true);
    }

    /** Returns the endpoint on the shared listen address. */
    public static Endpoint shared(int port) {
        return new Endpoint(port, "");
    }

    /**
     * Returns the IPv4 wildcard endpoint, which covers every address without a dedicated endpoint.
     */
    public static Endpoint sharedIpv4(int port) {
        return new Endpoint(port, ANY_IPV4);
    }

    public boolean isSharedIpv4() {
        return address.equals(ANY_IPV4);
    }

    public boolean isShared() {
        return address.isEmpty();
    }

    @Override
    public int compareTo(Endpoint other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return (isShared() ? Integer.toString(port) : address + ":" + port) + (udp ? "/udp" : "");
    }
}
