package dev.vt.os;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_LONG_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_SHORT_UNALIGNED;

import java.io.ByteArrayOutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A Unix stream connection that exchanges lines of text and can pass open files to another process: unix(7),
 * SCM_RIGHTS; cmsg(3). Owned by one platform thread. All pointers refer to this object's arena, and the kernel copies
 * their content during the call.
 */
public final class DescriptorSocket implements AutoCloseable {
    private static final int AF_UNIX = 1;
    private static final int STREAM_CLOEXEC = 1 | 0x80000;
    private static final int NO_SIGNAL = 0x4000;
    private static final int SOL_SOCKET = 1;
    private static final int SO_RCVTIMEO = 20;
    private static final int SCM_RIGHTS = 1;
    private static final int ADDRESS_SIZE = 110;
    private static final int LINE = 65536;

    private final Libc libc = new Libc();
    private final Arena arena = Arena.ofAuto();
    private final MemorySegment text = arena.allocate(LINE, 8);
    private final int fd;
    private boolean closed;

    /** @param timeout for each {@link #readLine} */
    public DescriptorSocket(Path path, Duration timeout) throws ErrnoException {
        byte[] name = path.toString().getBytes(StandardCharsets.UTF_8);
        if (name.length > ADDRESS_SIZE - 3) {
            throw new IllegalArgumentException("the socket's path is too long");
        }
        fd = check("socket", libc.socket(AF_UNIX, STREAM_CLOEXEC, 0));
        MemorySegment address = arena.allocate(ADDRESS_SIZE, 8);
        address.set(JAVA_SHORT_UNALIGNED, 0, (short) AF_UNIX);
        MemorySegment.copy(name, 0, address, JAVA_BYTE, 2, name.length);
        MemorySegment time = arena.allocate(16, 8);
        time.set(JAVA_LONG_UNALIGNED, 0, timeout.toSeconds());
        time.set(JAVA_LONG_UNALIGNED, 8, timeout.toNanosPart() / 1000);
        try {
            check("connect", libc.connect(fd, address.address(), ADDRESS_SIZE));
            check("setsockopt", libc.setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, time.address(), 16));
        } catch (ErrnoException e) {
            libc.close(fd);
            throw e;
        }
    }

    /** Returns the next line without its terminator; at most 64 KiB. */
    public String readLine() throws ErrnoException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        while (line.size() < LINE) {
            int got = check("recv", (int) libc.recv(fd, text.address(), 1, 0));
            byte next = text.get(JAVA_BYTE, 0);
            if (got == 0 || next == '\n') {
                break;
            }
            line.write(next);
        }
        return line.toString(StandardCharsets.UTF_8);
    }

    public void send(String line) throws ErrnoException {
        int length = put(line);
        check("send", (int) libc.send(fd, text.address(), length, NO_SIGNAL));
    }

    /**
     * Sends a line together with a file. The other process receives a descriptor of the same open file, including its
     * locks.
     */
    public void send(String line, DiskFile file) throws ErrnoException {
        MemorySegment part = arena.allocate(16, 8); // struct iovec
        part.set(JAVA_LONG_UNALIGNED, 0, text.address());
        part.set(JAVA_LONG_UNALIGNED, 8, put(line));
        MemorySegment control = arena.allocate(24, 8); // struct cmsghdr and one int
        control.set(JAVA_LONG_UNALIGNED, 0, 20);
        control.set(JAVA_INT_UNALIGNED, 8, SOL_SOCKET);
        control.set(JAVA_INT_UNALIGNED, 12, SCM_RIGHTS);
        control.set(JAVA_INT_UNALIGNED, 16, file.descriptor());
        MemorySegment message = arena.allocate(56, 8); // struct msghdr
        message.set(JAVA_LONG_UNALIGNED, 16, part.address());
        message.set(JAVA_LONG_UNALIGNED, 24, 1);
        message.set(JAVA_LONG_UNALIGNED, 32, control.address());
        message.set(JAVA_LONG_UNALIGNED, 40, 24);
        check("sendmsg", (int) libc.sendmsg(fd, message.address(), NO_SIGNAL));
    }

    private int put(String line) {
        byte[] bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
        MemorySegment.copy(bytes, 0, text, JAVA_BYTE, 0, bytes.length);
        return bytes.length;
    }

    private static int check(String call, int result) throws ErrnoException {
        if (result < 0) {
            throw new ErrnoException(call, -result, "unix");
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
