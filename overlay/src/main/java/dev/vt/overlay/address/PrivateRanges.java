package dev.vt.overlay.address;

import java.util.List;
import java.util.stream.Stream;

/** The destinations that are closed to instances unless the operator allows them (RFC 6890). */
public final class PrivateRanges {
    /**
     * Loopback, private, shared, link-local, reserved and multicast. These contain the metadata services of all
     * providers, apart from Azure's host address.
     */
    public static final List<String> IPV4 = List.of(
            "0.0.0.0/8",
            "10.0.0.0/8",
            "100.64.0.0/10",
            "127.0.0.0/8",
            "168.63.129.16/32",
            "169.254.0.0/16",
            "172.16.0.0/12",
            "192.0.0.0/24",
            "192.168.0.0/16",
            "224.0.0.0/3");

    /** Unique local addresses, where providers have their IPv6 metadata services. */
    public static final Ipv6Prefix IPV6 = Ipv6Prefix.parse("fc00::/7");

    private static final List<Ipv6Prefix> ALL = Stream.concat(IPV4.stream().map(Translation::prefix), Stream.of(IPV6))
            .toList();

    private PrivateRanges() {}

    /** @param address an IPv6 address, or an IPv4 address in {@link Translation#PREFIX} */
    public static boolean contain(Ipv6Prefix address) {
        return ALL.stream().anyMatch(range -> range.contains(address));
    }
}
