package dev.vt.kernel;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * A CIDR block (RFC 4632, RFC 4291 §2.3).
 *
 * @param network its first address
 * @param prefix the prefix length in bits
 */
public record AddressBlock(InetAddress network, int prefix) {
    /** Excludes the short and octal forms of IPv4, such as {@code 10.1}, which the JDK reads as another address than a user means. */
    private static final Pattern FORM = Pattern.compile(
            "(?:(?:(?:0|[1-9][0-9]{0,2})\\.){3}(?:0|[1-9][0-9]{0,2})|[0-9A-Fa-f]{0,4}:[0-9A-Fa-f:.]{1,43})(?:/[0-9]{1,3})?");

    public AddressBlock {
        if (prefix < 0 || prefix > 8 * network.getAddress().length) {
            throw new IllegalArgumentException("invalid prefix length for " + network.getHostAddress() + ": " + prefix);
        }
    }

    /**
     * @param text an address, optionally followed by {@code /} and a prefix length
     * @throws IllegalArgumentException if the text is malformed
     */
    public static AddressBlock parse(String text) {
        int slash = text.indexOf('/');
        InetAddress address = InetAddress.ofLiteral(slash < 0 ? text : text.substring(0, slash));
        int bits = 8 * address.getAddress().length;
        return new AddressBlock(address, slash < 0 ? bits : Integer.parseInt(text.substring(slash + 1)));
    }

    /** Whether the text is an address or a block in its usual notation. */
    public static boolean isValid(String text) {
        if (!FORM.matcher(text).matches()) {
            return false;
        }
        try {
            parse(text);
            return true;
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    public boolean contains(InetAddress address) {
        byte[] mine = network.getAddress();
        byte[] other = address.getAddress();
        int whole = prefix / 8;
        if (mine.length != other.length || !Arrays.equals(mine, 0, whole, other, 0, whole)) {
            return false;
        }
        int rest = prefix % 8;
        return rest == 0 || ((mine[whole] ^ other[whole]) & 0xff) >>> (8 - rest) == 0;
    }
}
