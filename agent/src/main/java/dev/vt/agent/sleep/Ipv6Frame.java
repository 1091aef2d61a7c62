package dev.vt.agent.sleep;

import dev.vt.api.node.SleepStatus;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.Subnet;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/** An untrusted Ethernet frame with an IPv6 packet. */
final class Ipv6Frame {
    private static final int ETHER_TYPE = 12;
    private static final int NEXT_HEADER = 20;
    private static final int SOURCE = 22;
    private static final int DESTINATION = 38;
    private static final int PAYLOAD = 54;
    private static final int TCP_PORT = PAYLOAD + 2;
    private static final int TCP_DATA_OFFSET = PAYLOAD + 12;
    private static final int TCP_FLAGS = PAYLOAD + 13;

    private static final short IPV6 = (short) 0x86dd;
    private static final int TCP = 6;
    private static final int SYN = 0x02;
    private static final int ACK = 0x10;

    private final byte[] bytes;

    private Ipv6Frame(byte[] bytes) {
        this.bytes = bytes;
    }

    static Optional<Ipv6Frame> parse(byte[] bytes) {
        return bytes.length >= PAYLOAD && ByteBuffer.wrap(bytes).getShort(ETHER_TYPE) == IPV6
                ? Optional.of(new Ipv6Frame(bytes))
                : Optional.empty();
    }

    InetAddress destination() {
        return address(DESTINATION);
    }

    /**
     * Returns the cause to report if this packet needs the instance to be awake. Data for a declared port counts as well as a SYN,
     * because a SYN can reach the guest just after it has reported that it is idle.
     */
    Optional<SleepStatus.Cause> wakeCause(WorkloadSpec.Network network) {
        if (bytes[NEXT_HEADER] != TCP || bytes.length <= TCP_FLAGS || !(address(SOURCE) instanceof Inet6Address from)) {
            return Optional.empty();
        }
        int port = Short.toUnsignedInt(ByteBuffer.wrap(bytes).getShort(TCP_PORT));
        boolean opens = (bytes[TCP_FLAGS] & (SYN | ACK)) == SYN;
        boolean hasData = bytes.length > PAYLOAD + 4 * (Byte.toUnsignedInt(bytes[TCP_DATA_OFFSET]) >> 4);
        if (!opens && !(hasData && network.ports().stream().anyMatch(declared -> declared.port() == port))) {
            return Optional.empty();
        }
        Ipv6Prefix source = Ipv6Prefix.parse(from.getHostAddress());
        boolean instance = Subnet.of(Ipv6Prefix.parse(network.address())).isInstance(source);
        return Optional.of(new SleepStatus.Cause(
                instance ? SleepStatus.Source.INSTANCE : SleepStatus.Source.EDGE, source.address(), port));
    }

    /** Returns a copy of the frame with another destination MAC address. */
    byte[] addressedTo(byte[] mac) {
        byte[] copy = bytes.clone();
        System.arraycopy(mac, 0, copy, 0, mac.length);
        return copy;
    }

    private InetAddress address(int offset) {
        try {
            return InetAddress.getByAddress(Arrays.copyOfRange(bytes, offset, offset + 16));
        } catch (UnknownHostException e) {
            throw new IllegalStateException("16 bytes are always a valid IPv6 address", e);
        }
    }
}
