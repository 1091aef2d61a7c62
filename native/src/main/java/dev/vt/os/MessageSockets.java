package dev.vt.os;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_LONG_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_SHORT_UNALIGNED;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;

/**
 * Unix sockets in the abstract namespace that carry whole messages, each with at most one descriptor: unix(7),
 * SOCK_SEQPACKET and SCM_RIGHTS. One instance per thread. Only {@link #accept} blocks. All pointers refer to this
 * object's arena or the caller's {@link NativeBuffer}, and the kernel retains none after a call.
 */
public final class MessageSockets {
    public static final int NO_DESCRIPTOR = -1;

    private static final int AF_UNIX = 1;
    private static final int SEQPACKET = 5;
    private static final int NONBLOCK = 0x800;
    private static final int CLOEXEC = 0x80000;
    private static final int NO_SIGNAL = 0x4000;
    private static final int CMSG_CLOEXEC = 0x40000000;
    private static final int SOL_SOCKET = 1;
    private static final int SO_PEERCRED = 17;
    private static final int SCM_RIGHTS = 1;
    private static final int ADDRESS_SIZE = 110;
    private static final int BACKLOG = 1024;
    /** CMSG_LEN(sizeof(int)); with exactly this much space the kernel delivers no second descriptor. */
    private static final int CONTROL_LENGTH = 20;

    private final Libc libc = new Libc();
    private final Arena arena = Arena.ofAuto();
    private final MemorySegment address = arena.allocate(ADDRESS_SIZE, 8);
    private final MemorySegment iovec = arena.allocate(16, 8);
    private final MemorySegment cmsghdr = arena.allocate(24, 8);
    private final MemorySegment msghdr = arena.allocate(56, 8);
    private final MemorySegment ucred = arena.allocate(12, 4);
    private final MemorySegment length = arena.allocate(4, 4);
    private int received = NO_DESCRIPTOR;

    /** Any process of the network namespace can connect: check {@link #peerProcess}. */
    public int listen(String name) throws ErrnoException {
        int size = writeAddress(name);
        int fd = check("socket", libc.socket(AF_UNIX, SEQPACKET | CLOEXEC, 0));
        closeOnFailure(fd, "bind", libc.bind(fd, address.address(), size));
        closeOnFailure(fd, "listen", libc.listen(fd, BACKLOG));
        return fd;
    }

    /** Blocks its platform thread until a peer connects. */
    public int accept(int listener) throws ErrnoException {
        int fd = libc.accept4(listener, 0, 0, NONBLOCK | CLOEXEC);
        while (fd == -Errno.EINTR) {
            fd = libc.accept4(listener, 0, 0, NONBLOCK | CLOEXEC);
        }
        return check("accept4", fd);
    }

    public int connect(String name) throws ErrnoException {
        int size = writeAddress(name);
        int fd = check("socket", libc.socket(AF_UNIX, SEQPACKET | NONBLOCK | CLOEXEC, 0));
        closeOnFailure(fd, "connect", libc.connect(fd, address.address(), size));
        return fd;
    }

    /** The id of the process at the other end. */
    public long peerProcess(int fd) throws ErrnoException {
        length.set(JAVA_INT_UNALIGNED, 0, (int) ucred.byteSize());
        check("getsockopt", libc.getsockopt(fd, SOL_SOCKET, SO_PEERCRED, ucred.address(), length.address()));
        return ucred.get(JAVA_INT_UNALIGNED, 0);
    }

    /**
     * Sends the first bytes of a buffer as one message.
     *
     * @param descriptor a descriptor to duplicate into the peer, or {@link #NO_DESCRIPTOR}
     * @return {@code count}, or {@code -errno}
     */
    public int send(int fd, NativeBuffer from, int count, int descriptor) {
        prepare(from, count, descriptor == NO_DESCRIPTOR ? 0 : CONTROL_LENGTH);
        cmsghdr.set(JAVA_LONG_UNALIGNED, 0, CONTROL_LENGTH);
        cmsghdr.set(JAVA_INT_UNALIGNED, 8, SOL_SOCKET);
        cmsghdr.set(JAVA_INT_UNALIGNED, 12, SCM_RIGHTS);
        cmsghdr.set(JAVA_INT_UNALIGNED, 16, descriptor);
        return (int) libc.sendmsg(fd, msghdr.address(), NO_SIGNAL);
    }

    /** @return the length of one message, 0 if the peer has closed, or {@code -errno} */
    public int receive(int fd, NativeBuffer into) {
        prepare(into, into.size(), CONTROL_LENGTH);
        int count = (int) libc.recvmsg(fd, msghdr.address(), CMSG_CLOEXEC);
        boolean hasDescriptor = count >= 0
                && msghdr.get(JAVA_LONG_UNALIGNED, 40) >= CONTROL_LENGTH
                && cmsghdr.get(JAVA_INT_UNALIGNED, 12) == SCM_RIGHTS;
        received = hasDescriptor ? cmsghdr.get(JAVA_INT_UNALIGNED, 16) : NO_DESCRIPTOR;
        return count;
    }

    /** The descriptor of the last received message, which the caller must close; {@link #NO_DESCRIPTOR} if none was sent or fit. */
    public int receivedDescriptor() {
        return received;
    }

    public void close(int fd) {
        libc.close(fd);
    }

    private void prepare(NativeBuffer buffer, int count, int controlLength) {
        iovec.set(JAVA_LONG_UNALIGNED, 0, buffer.address(0, count));
        iovec.set(JAVA_LONG_UNALIGNED, 8, count);
        msghdr.set(JAVA_LONG_UNALIGNED, 16, iovec.address());
        msghdr.set(JAVA_LONG_UNALIGNED, 24, 1);
        msghdr.set(JAVA_LONG_UNALIGNED, 32, cmsghdr.address());
        msghdr.set(JAVA_LONG_UNALIGNED, 40, controlLength);
    }

    /** A path that starts with a zero byte is abstract. @return the length of the address */
    private int writeAddress(String name) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        address.set(JAVA_SHORT_UNALIGNED, 0, (short) AF_UNIX);
        MemorySegment.copy(bytes, 0, address, JAVA_BYTE, 3, bytes.length);
        return 3 + bytes.length;
    }

    private void closeOnFailure(int fd, String call, int result) throws ErrnoException {
        if (result < 0) {
            libc.close(fd);
        }
        check(call, result);
    }

    private static int check(String call, int result) throws ErrnoException {
        if (result < 0) {
            throw new ErrnoException(call, -result, "unix");
        }
        return result;
    }
}
