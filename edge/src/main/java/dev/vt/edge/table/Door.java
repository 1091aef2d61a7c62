package dev.vt.edge.table;

import java.util.Comparator;

/**
 * Where clients come in.
 *
 * @param address an IPv4 address that is one environment's (network.md A7); empty: what this edge listens on for all
 */
public record Door(int port, String address) implements Comparable<Door> {
    private static final String ANY_IPV4 = "0.0.0.0";
    private static final Comparator<Door> ORDER =
            Comparator.comparingInt(Door::port).thenComparing(Door::address);

    /** The one that everybody shares. */
    public static Door shared(int port) {
        return new Door(port, "");
    }

    /** Every IPv4 address of the host that has no door of its own; only HTTP routes are served there. */
    public static Door sharedIpv4(int port) {
        return new Door(port, ANY_IPV4);
    }

    public boolean isSharedIpv4() {
        return address.equals(ANY_IPV4);
    }

    public boolean isShared() {
        return address.isEmpty();
    }

    @Override
    public int compareTo(Door other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return isShared() ? Integer.toString(port) : address + ":" + port;
    }
}
