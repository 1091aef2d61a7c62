package dev.vt.overlay.address;

import java.util.Optional;

/**
 * The overlay subnet {@code S}: the first /64 of the cluster's prefix. The fifth group divides it into node addresses,
 * service addresses and the nodes' instance blocks.
 *
 * @param prefix a /64
 */
public record Subnet(Ipv6Prefix prefix) {
    private static final int FIFTH = 4;
    private static final int EIGHTH = 7;
    private static final int RESOLVER = 0x53;
    private static final int DUAL_STACK_RESOLVER = 0x54;
    private static final int FIRST_BLOCK = 0x100;
    private static final int LAST_BLOCK = 0xfdff;

    public Subnet {
        if (prefix.length() != 64) {
            throw new IllegalArgumentException("not a /64: " + prefix);
        }
    }

    public static Subnet parse(String text) {
        return new Subnet(Ipv6Prefix.parse(text));
    }

    /** Returns the subnet that contains an address. */
    public static Subnet of(Ipv6Prefix address) {
        return new Subnet(address.truncated(64));
    }

    /** @param prefix the cluster's prefix: a /48, /56 or /64 */
    public static Subnet ofCluster(String prefix) {
        return of(Ipv6Prefix.parse(prefix));
    }

    /** Returns whether this is a unique local prefix (RFC 4193), which is not routed on the internet. */
    public boolean isLocal() {
        return PrivateRanges.IPV6.contains(prefix);
    }

    /** Returns {@code S:0::/80}, the nodes' own addresses. */
    public Ipv6Prefix nodes() {
        return prefix.withGroup(FIFTH, 0, 80);
    }

    /** Returns {@code S:1::/80}, the service addresses, which are the same on every node. */
    public Ipv6Prefix services() {
        return prefix.withGroup(FIFTH, 1, 80);
    }

    /** Returns {@code S:1:8000::/81}, the service addresses that stand for processes. */
    public Ipv6Prefix processes() {
        return services().withGroup(FIFTH + 1, 0x8000, 81);
    }

    /** Returns {@code S:1::53}, the DNS resolver on every node's loopback interface. */
    public String resolver() {
        return services().withGroup(EIGHTH, RESOLVER, 128).address();
    }

    /**
     * Returns {@code S:1::54}, the resolver for guests that also have IPv4. Only it gives them addresses that need the
     * translator, so a guest with an older init never receives an address that it has no route to.
     */
    public String dualStackResolver() {
        return services().withGroup(EIGHTH, DUAL_STACK_RESOLVER, 128).address();
    }

    /** Returns whether an address is in the range of the nodes' instance blocks. */
    public boolean isInstance(Ipv6Prefix address) {
        return ordinal(address).isPresent();
    }

    /** Returns the ordinal of the node whose block contains an address. */
    Optional<Integer> ordinal(Ipv6Prefix address) {
        int block = address.group(FIFTH);
        return prefix.contains(address) && block >= FIRST_BLOCK && block <= LAST_BLOCK
                ? Optional.of(block - FIRST_BLOCK)
                : Optional.empty();
    }
}
