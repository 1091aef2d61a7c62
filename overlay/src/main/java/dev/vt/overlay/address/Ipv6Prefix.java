package dev.vt.overlay.address;

import dev.vt.kernel.Rfc5952;
import java.math.BigInteger;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;

/**
 * An IPv6 prefix: an address whose bits beyond the length are zero (RFC 4291 section 2.3). It is printed in the form of
 * RFC 5952, always with the length, even for a /128.
 */
public final class Ipv6Prefix implements Comparable<Ipv6Prefix> {
    private static final int BITS = 128;

    private final byte[] bytes;
    private final int length;

    private Ipv6Prefix(byte[] bytes, int length) {
        this.bytes = bytes;
        this.length = length;
    }

    /**
     * Parses {@code address} or {@code address/length}, clearing the host bits.
     *
     * @throws IllegalArgumentException if the text is in neither form
     */
    public static Ipv6Prefix parse(String text) {
        int slash = text.indexOf('/');
        if (!(InetAddress.ofLiteral(slash < 0 ? text : text.substring(0, slash)) instanceof Inet6Address address)) {
            throw new IllegalArgumentException("not IPv6: " + text);
        }
        int length = slash < 0 ? BITS : Integer.parseInt(text.substring(slash + 1));
        if (length < 0 || length > BITS) {
            throw new IllegalArgumentException("not a prefix length: " + text);
        }
        return new Ipv6Prefix(address.getAddress(), BITS).truncated(length);
    }

    /** Returns the prefix of this length with the same leading bits. */
    public Ipv6Prefix truncated(int newLength) {
        byte[] copy = bytes.clone();
        for (int bit = newLength; bit < BITS; bit++) {
            copy[bit / 8] &= (byte) ~(0x80 >>> (bit % 8));
        }
        return new Ipv6Prefix(copy, newLength);
    }

    public int length() {
        return length;
    }

    /** Returns whether this prefix contains every address of the other. */
    public boolean contains(Ipv6Prefix other) {
        if (other.length < length) {
            return false;
        }
        for (int bit = 0; bit < length; bit++) {
            int mask = 0x80 >>> (bit % 8);
            if ((bytes[bit / 8] & mask) != (other.bytes[bit / 8] & mask)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the first address, in the form of RFC 5952. */
    public String address() {
        return Rfc5952.text(bytes);
    }

    /** Returns the first address as one hexadecimal number, for example {@code 0xfe80…01}. */
    public String hex() {
        return "0x" + HexFormat.of().formatHex(bytes);
    }

    /**
     * Returns the address at an offset from the first, as a /128.
     *
     * @param offset 0 or more
     */
    public Ipv6Prefix plus(long offset) {
        byte[] sum = new BigInteger(1, bytes).add(BigInteger.valueOf(offset)).toByteArray();
        byte[] out = new byte[bytes.length];
        int kept = Math.min(sum.length, out.length);
        System.arraycopy(sum, sum.length - kept, out, out.length - kept, kept);
        return new Ipv6Prefix(out, BITS);
    }

    /** Returns the last bits of the first address, at most 63, as a number. */
    long low(int bits) {
        return new BigInteger(1, bytes).longValue() & (1L << bits) - 1;
    }

    /** @param group 0 to 7, from the left */
    int group(int group) {
        return (bytes[2 * group] & 0xff) << 8 | bytes[2 * group + 1] & 0xff;
    }

    /**
     * Returns a prefix of the new length with one 16-bit group replaced.
     *
     * @param group 0 to 7, from the left
     */
    Ipv6Prefix withGroup(int group, int value, int newLength) {
        byte[] copy = bytes.clone();
        copy[2 * group] = (byte) (value >>> 8);
        copy[2 * group + 1] = (byte) value;
        return new Ipv6Prefix(copy, newLength);
    }

    @Override
    public int compareTo(Ipv6Prefix other) {
        return Comparator.<Ipv6Prefix, byte[]>comparing(prefix -> prefix.bytes, Arrays::compareUnsigned)
                .thenComparingInt(Ipv6Prefix::length)
                .compare(this, other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Ipv6Prefix prefix && length == prefix.length && Arrays.equals(bytes, prefix.bytes);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(bytes) + length;
    }

    @Override
    public String toString() {
        return address() + "/" + length;
    }
}
