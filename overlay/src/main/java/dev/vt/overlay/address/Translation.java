package dev.vt.overlay.address;

import java.util.List;

/**
 * Maps IPv4 addresses into the NAT64 prefix {@code 64:ff9b::/96}, where instances reach them (RFC 6052 section 2.1).
 */
public final class Translation {
    public static final Ipv6Prefix PREFIX = Ipv6Prefix.parse("64:ff9b::/96");

    /**
     * The IPv4 ranges that instances may never reach: loopback, private, shared, link-local (including metadata
     * services) and multicast (RFC 6890).
     */
    public static final List<Ipv6Prefix> CLOSED = List.of(
                    "0.0.0.0/8",
                    "10.0.0.0/8",
                    "100.64.0.0/10",
                    "127.0.0.0/8",
                    "169.254.0.0/16",
                    "172.16.0.0/12",
                    "192.168.0.0/16",
                    "224.0.0.0/3")
            .stream()
            .map(Translation::prefix)
            .toList();

    private static final int OFFSET = 96;

    private Translation() {}

    /**
     * Parses an IPv6 or IPv4 address or prefix, mapping IPv4 into the NAT64 prefix.
     *
     * @throws IllegalArgumentException if the text is not an address or prefix
     */
    public static Ipv6Prefix prefix(String text) {
        if (text.indexOf(':') >= 0) {
            return Ipv6Prefix.parse(text);
        }
        int slash = text.indexOf('/');
        if (slash < 0) {
            return Ipv6Prefix.parse("64:ff9b::" + text);
        }
        return Ipv6Prefix.parse(
                "64:ff9b::" + text.substring(0, slash) + "/" + (Integer.parseInt(text.substring(slash + 1)) + OFFSET));
    }
}
