package dev.vt.control.compute.reservation;

import static dev.vt.overlay.address.Ipv4Addresses.PER_NODE;

import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.scheduler.view.FreeAddresses;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * Divides the cluster's IPv6 prefix into one block per node. The node with the address {@code S:0::<ordinal>} owns the
 * block {@code S:<0x100 + ordinal>::/80}, and each instance takes the next number in that block.
 */
public final class AddressBlocks {
    private static final int FIRST_BLOCK = 0x100;
    private static final int LAST_BLOCK = 0xfdff;
    private static final long LAST_NUMBER = (1L << 48) - 1;

    private AddressBlocks() {}

    /** @throws IllegalArgumentException if the node's address has no block */
    static String ofNode(String overlayIpv6) {
        byte[] address = InetAddress.ofLiteral(overlayIpv6).getAddress();
        int block = FIRST_BLOCK + (((address[14] & 0xff) << 8) | (address[15] & 0xff));
        if (address.length != 16 || block > LAST_BLOCK) {
            throw new IllegalArgumentException("no address block for a node at " + overlayIpv6);
        }
        address[8] = (byte) (block >>> 8);
        address[9] = (byte) block;
        for (int i = 10; i < 16; i++) {
            address[i] = 0;
        }
        try {
            return InetAddress.getByAddress(address).getHostAddress() + "/80";
        } catch (UnknownHostException e) {
            throw new IllegalStateException("16 bytes are always a valid IPv6 address", e);
        }
    }

    /** Returns the address's number within its block: the last 48 bits. */
    static long number(String overlayIpv6) {
        byte[] address = InetAddress.ofLiteral(overlayIpv6).getAddress();
        long number = 0;
        for (int i = address.length - 6; i < address.length; i++) {
            number = (number << 8) | (address[i] & 0xff);
        }
        return number;
    }

    /** Returns the block that contains an address, in a form that can be compared. */
    static String ofGuest(String overlayIpv6) {
        return Ipv6Prefix.parse(overlayIpv6).truncated(80).toString();
    }

    /** Returns whether one round of placements could reach a number whose IPv4 address was allocated before. */
    static boolean mayRepeat(long next) {
        return next >= PER_NODE / 2;
    }

    /**
     * Returns the numbers to allocate next. They are allocated in sequence and never reused, so the address cooldown
     * always holds. IPv4 addresses repeat, so a number is skipped while another guest has its IPv4 address.
     *
     * @param held the addresses in use by {@link #ofGuest block}; needed only if {@link #mayRepeat}
     */
    public static FreeAddresses from(String nodeOverlayIpv6, long next, Map<String, List<String>> held) {
        String block = ofNode(nodeOverlayIpv6);
        if (!mayRepeat(next)) {
            return new FreeAddresses(block, List.of(new FreeAddresses.Range(next, PER_NODE - 1)));
        }
        long[] skipped = held.getOrDefault(ofGuest(block), List.of()).stream()
                .mapToLong(address -> next + Math.floorMod(number(address) - next, PER_NODE))
                .sorted()
                .toArray();
        List<FreeAddresses.Range> ranges = new ArrayList<>();
        long first = next;
        for (long end : LongStream.concat(Arrays.stream(skipped), LongStream.of(next + PER_NODE))
                .toArray()) {
            long last = Math.min(end - 1, LAST_NUMBER);
            if (first <= last) {
                ranges.add(new FreeAddresses.Range(first, last));
            }
            first = end + 1;
        }
        return new FreeAddresses(block, ranges);
    }
}
