package dev.vt.control.cluster.config;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A range of the operator's IPv4 pool: a prefix or a single address.
 *
 * @param first the first address, as an unsigned number
 * @param length the prefix length, 16 to 32
 */
public record Ipv4Range(long first, int length) {
    private static final int BITS = 32;
    private static final int SHORTEST = 16;

    public Ipv4Range {
        if (length < SHORTEST || length > BITS || first % size(length) != 0) {
            throw new IllegalArgumentException("not an IPv4 prefix of /16 to /32");
        }
    }

    /** @throws IllegalArgumentException if it is neither an address nor a prefix without host bits */
    public static Ipv4Range parse(String text) {
        int slash = text.indexOf('/');
        if (!(InetAddress.ofLiteral(slash < 0 ? text : text.substring(0, slash)) instanceof Inet4Address address)) {
            throw new IllegalArgumentException("not IPv4: " + text);
        }
        return new Ipv4Range(
                Integer.toUnsignedLong(ByteBuffer.wrap(address.getAddress()).getInt()),
                slash < 0 ? BITS : Integer.parseInt(text.substring(slash + 1)));
    }

    private static long size(int length) {
        return 1L << (BITS - length);
    }

    /** Returns the number of addresses. */
    public long size() {
        return size(length);
    }

    /** Returns the CIDR notation, for example {@code 10.9.0.0/24}. */
    public String cidr() {
        return text(first) + "/" + length;
    }

    public boolean contains(long address) {
        return address >= first && address < first + size(length);
    }

    /**
     * Returns all addresses in ascending order. Edges route each one individually, so there is no network or broadcast
     * address.
     */
    public Stream<Long> addresses() {
        return LongStream.range(first, first + size(length)).boxed();
    }

    /** Formats an address in dotted decimal. */
    public static String text(long address) {
        return (address >> 24 & 255) + "." + (address >> 16 & 255) + "." + (address >> 8 & 255) + "." + (address & 255);
    }
}
