package dev.vt.overlay.address;

import java.util.Optional;

/**
 * Embeds IPv4 addresses in a /96 (RFC 6052). Plans and rules write every IPv4 prefix in the well-known one, {@code
 * 64:ff9b::/96}, so that one list holds both families.
 */
public final class Translation {
    public static final Ipv6Prefix PREFIX = Ipv6Prefix.parse("64:ff9b::/96");

    private static final int OFFSET = 96;

    private Translation() {}

    /**
     * Parses an IPv6 or IPv4 address or prefix, mapping IPv4 into the well-known prefix.
     *
     * @throws IllegalArgumentException if the text is not an address or prefix
     */
    public static Ipv6Prefix prefix(String text) {
        return text.indexOf(':') >= 0 ? Ipv6Prefix.parse(text) : embed(PREFIX, text);
    }

    /**
     * Maps an IPv4 address or prefix into a /96.
     *
     * @throws IllegalArgumentException if the text is neither
     */
    public static Ipv6Prefix embed(Ipv6Prefix into, String ipv4) {
        int slash = ipv4.indexOf('/');
        String address = slash < 0 ? ipv4 : ipv4.substring(0, slash);
        int length = slash < 0 ? Integer.SIZE : Integer.parseInt(ipv4.substring(slash + 1));
        if (address.indexOf('.') < 0 || length < 0 || length > Integer.SIZE) {
            throw new IllegalArgumentException("not an IPv4 address or prefix: " + ipv4);
        }
        return into.plus(Ipv6Prefix.parse("64:ff9b::" + address).low(Integer.SIZE))
                .truncated(OFFSET + length);
    }

    /** Returns the IPv4 address in the last 32 bits. */
    public static String extract(Ipv6Prefix address) {
        return dotted(address.low(Integer.SIZE));
    }

    /** Returns the IPv4 prefix that a prefix covers in the well-known one, such as {@code 192.0.2.0/24}, if any. */
    public static Optional<String> ipv4(Ipv6Prefix prefix) {
        if (PREFIX.contains(prefix)) {
            return Optional.of(extract(prefix) + "/" + (prefix.length() - OFFSET));
        }
        return prefix.contains(PREFIX) ? Optional.of("0.0.0.0/0") : Optional.empty();
    }

    static String dotted(long address) {
        return (address >>> 24) + "." + (address >>> 16 & 0xff) + "." + (address >>> 8 & 0xff) + "." + (address & 0xff);
    }
}
