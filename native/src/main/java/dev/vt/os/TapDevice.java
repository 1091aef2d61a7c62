package dev.vt.os;

import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;

/**
 * An open tap device (the kernel's Documentation/networking/tuntap.rst) whose frames have a virtio header. The
 * descriptor works from any network namespace. Owned by one thread. The path and {@code struct ifreq} are in a confined
 * arena during their calls.
 */
public final class TapDevice implements AutoCloseable {
    private static final int O_RDWR = 2;
    private static final int O_CLOEXEC = 0x80000;
    private static final long TUNSETIFF = 0x4004_54caL;
    private static final long TUNGETIFF = 0x8004_54d2L;
    private static final short IFF_TAP = 0x2;
    private static final short IFF_PERSIST = 0x800;
    private static final short IFF_NO_PI = 0x1000;
    private static final short IFF_VNET_HDR = 0x4000;
    /** Also the offset of the flags in {@code struct ifreq}. */
    private static final int IFNAMSIZ = 16;

    private static final int IFREQ_BYTES = 40;
    private static final int VIRTIO_HEADER_BYTES = 10;

    private final Libc libc = new Libc();
    private final int fd;
    private boolean closed;

    private TapDevice(String name, boolean existing) throws ErrnoException {
        if (name.getBytes(StandardCharsets.UTF_8).length >= IFNAMSIZ) {
            throw new ErrnoException("ioctl", Errno.EINVAL, "TUNSETIFF " + name);
        }
        try (Arena arena = Arena.ofConfined()) {
            fd = libc.open(arena.allocateFrom("/dev/net/tun").address(), O_RDWR | O_CLOEXEC, 0);
            if (fd < 0) {
                throw new ErrnoException("open", -fd, "/dev/net/tun");
            }
            MemorySegment request = arena.allocate(IFREQ_BYTES, Long.BYTES);
            request.setString(0, name);
            request.set(JAVA_SHORT, IFNAMSIZ, (short) (IFF_TAP | IFF_NO_PI | IFF_VNET_HDR));
            int result = libc.ioctl(fd, TUNSETIFF, request.address());
            if (result == 0) {
                result = libc.ioctl(fd, TUNGETIFF, request.address());
            }
            // For root, the kernel creates a missing device. That device would have no firewall rules or routes, so
            // reject it.
            if (result == 0 && existing && (request.get(JAVA_SHORT, IFNAMSIZ) & IFF_PERSIST) == 0) {
                result = -Errno.ENODEV;
            }
            if (result < 0) {
                libc.close(fd);
                throw new ErrnoException("ioctl", -result, "TUNSETIFF " + name);
            }
        }
    }

    /**
     * Opens a persistent tap created by {@code ip tuntap add}.
     *
     * @throws ErrnoException if it does not exist or is already open
     */
    public static TapDevice open(String name) throws ErrnoException {
        return new TapDevice(name, true);
    }

    /**
     * Creates a tap named {@code vtidleN} that is down and is deleted when its last descriptor closes. Needs
     * CAP_NET_ADMIN.
     */
    public static TapDevice unconnected() throws ErrnoException {
        return new TapDevice("vtidle%d", false);
    }

    /** Creates a tap that is down and is deleted, with its routes, when it is closed. Needs CAP_NET_ADMIN. */
    public static TapDevice temporary(String name) throws ErrnoException {
        return new TapDevice(name, false);
    }

    /** Makes the poller report when {@link #read} has a frame. */
    public void register(Poller poller, int token) throws ErrnoException {
        poller.add(fd, Poller.READ, token);
    }

    /** Returns the next Ethernet frame without its virtio header. Blocks the platform thread until there is one. */
    public byte[] read(NativeBuffer buffer) throws ErrnoException {
        int length = (int) libc.read(fd, buffer.address(0, buffer.size()), buffer.size());
        if (length < 0) {
            throw new ErrnoException("read", -length, "tap");
        }
        byte[] frame = new byte[Math.clamp(length, VIRTIO_HEADER_BYTES, buffer.size()) - VIRTIO_HEADER_BYTES];
        buffer.bytes().get(VIRTIO_HEADER_BYTES, frame);
        return frame;
    }

    /** For calls of this package; valid until {@link #close}. */
    int descriptor() {
        return fd;
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            libc.close(fd);
        }
    }
}
