package dev.vt.os;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A non-blocking packet(7) socket on one Ethernet device. It sends frames past routing and connection tracking, and receives only
 * the IPv6 TCP segments with SYN and ACK that arrive on the device. Needs CAP_NET_RAW. Used by one thread at a time. The kernel
 * copies each argument during its call, while a confined arena holds it.
 */
public final class PacketSocket implements AutoCloseable {
    private static final short AF_PACKET = 17;
    private static final int SOCK_RAW = 3;
    private static final int NONBLOCK = 0x800;
    private static final int CLOEXEC = 0x80000;
    private static final int SOL_SOCKET = 1;
    private static final int SO_RCVBUF = 8;
    private static final int SO_ATTACH_FILTER = 26;
    private static final short ETH_P_IPV6 = (short) 0x86dd;
    private static final int SOCKADDR_LL_BYTES = 20;
    private static final int SOCK_FPROG_BYTES = 16;
    /** More than the smallest receive buffer holds. */
    private static final int MAX_QUEUED = 16;

    /** Classic BPF. Each instruction is a code, the jumps if true and if false, and an operand. */
    private static final int[][] SYN_ACK_FILTER = {
        {0x30, 0, 0, 20}, // load the next header
        {0x15, 0, 4, 6}, // TCP?
        {0x30, 0, 0, 67}, // load the flags
        {0x54, 0, 0, 0x12}, // mask SYN and ACK
        {0x15, 0, 1, 0x12}, // both set?
        {0x06, 0, 0, 1}, // accept one byte
        {0x06, 0, 0, 0} // ignore
    };

    private final Libc libc = new Libc();
    private final int fd;
    private boolean closed;

    public PacketSocket(int deviceIndex) throws ErrnoException {
        fd = check("socket", libc.socket(AF_PACKET, SOCK_RAW | NONBLOCK | CLOEXEC, 0));
        try (Arena arena = Arena.ofConfined()) {
            check(
                    "setsockopt",
                    libc.setsockopt(
                            fd, SOL_SOCKET, SO_ATTACH_FILTER, filter(arena).address(), SOCK_FPROG_BYTES));
            check(
                    "setsockopt",
                    libc.setsockopt(
                            fd,
                            SOL_SOCKET,
                            SO_RCVBUF,
                            arena.allocateFrom(JAVA_INT, 0).address(),
                            Integer.BYTES));
            MemorySegment address = arena.allocate(SOCKADDR_LL_BYTES, Integer.BYTES);
            address.set(JAVA_SHORT, 0, AF_PACKET);
            address.set(JAVA_SHORT.withOrder(ByteOrder.BIG_ENDIAN), 2, ETH_P_IPV6);
            address.set(JAVA_INT, 4, deviceIndex);
            check("bind", libc.bind(fd, address.address(), SOCKADDR_LL_BYTES));
        } catch (ErrnoException e) {
            libc.close(fd);
            throw e;
        }
    }

    private static MemorySegment filter(Arena arena) {
        MemorySegment code = arena.allocate(JAVA_LONG, SYN_ACK_FILTER.length);
        ByteBuffer out = code.asByteBuffer().order(ByteOrder.nativeOrder());
        for (int[] instruction : SYN_ACK_FILTER) {
            out.putShort((short) instruction[0])
                    .put((byte) instruction[1])
                    .put((byte) instruction[2])
                    .putInt(instruction[3]);
        }
        MemorySegment program = arena.allocate(SOCK_FPROG_BYTES, Long.BYTES);
        program.set(JAVA_SHORT, 0, (short) SYN_ACK_FILTER.length);
        program.set(JAVA_LONG, 8, code.address());
        return program;
    }

    /** Returns false if the frame was dropped, as when the device is down or has been deleted. */
    public boolean send(byte[] frame) {
        try (Arena arena = Arena.ofConfined()) {
            return libc.send(fd, arena.allocateFrom(JAVA_BYTE, frame).address(), frame.length, 0) >= 0;
        }
    }

    /** Returns whether the machine behind the device has accepted a connection since the last call. */
    public boolean takeAccepted() {
        int received = 0;
        while (received < MAX_QUEUED && libc.recv(fd, 0, 0, 0) >= 0) {
            received++;
        }
        return received > 0;
    }

    private static int check(String call, int result) throws ErrnoException {
        if (result < 0) {
            throw new ErrnoException(call, -result, "AF_PACKET");
        }
        return result;
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            libc.close(fd);
        }
    }
}
