package dev.vt.edge.proxy;

import java.net.InetAddress;
import java.util.Arrays;

/**
 * A CIDR block (RFC 4632, RFC 4291 §2.3).
 *
 * @param network its first address
 * @param prefix the prefix length in bits
 */
public record AddressBlock(InetAddress network, int prefix) {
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
