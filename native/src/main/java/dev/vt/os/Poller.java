package dev.vt.os;

import static java.lang.foreign.ValueLayout.JAVA_INT_UNALIGNED;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteOrder;

/**
 * An epoll(7) instance. Used by one thread, except for {@link #wakeup}. A closed descriptor is removed automatically,
 * unless it has been duplicated.
 */
public final class Poller implements AutoCloseable {
    public static final int READ = 1;
    /** EPOLLPRI: urgent data has arrived. A read stops before it. */
    public static final int URGENT = 2;

    public static final int WRITE = 4;
    public static final int ERROR = 8;
    public static final int HANGUP = 0x10;
    /** EPOLLRDHUP: the peer has closed its side of the stream. */
    public static final int PEER_FINISHED = 0x2000;
    /** EPOLLET: edge-triggered notification. */
    public static final int EDGE = 1 << 31;

    private static final int ADD = 1;
    private static final int DELETE = 2;
    private static final int MODIFY = 3;
    private static final int CLOEXEC = 0x80000;
    private static final int NONBLOCK = 0x800;
    /** {@code struct epoll_event} is packed on x86-64 only. */
    private static final boolean PACKED = System.getProperty("os.arch", "").equals("amd64");

    private static final int SIZE = PACKED ? 12 : 16;
    private static final int DATA = PACKED ? 4 : 8;
    private static final int WAKEUP = -1;

    private final Libc libc = new Libc();
    private final Arena arena = Arena.ofAuto();
    private final MemorySegment events;
    private final MemorySegment one = arena.allocate(SIZE, 16);
    private final MemorySegment counter = arena.allocate(8, 8);
    private final NativeBuffer wakeupCount = new NativeBuffer(8);
    private final Libc wakeupLibc = new Libc();
    private final int max;
    private final int epoll;
    private final int eventfd;
    private boolean closed;

    /** @param max the maximum number of events per wait */
    public Poller(int max) throws ErrnoException {
        this.max = max;
        this.events = arena.allocate((long) SIZE * max, 16);
        this.epoll = check("epoll_create1", libc.epollCreate(CLOEXEC), "");
        this.eventfd = libc.eventfd(0, CLOEXEC | NONBLOCK);
        if (eventfd < 0) {
            libc.close(epoll);
            throw new ErrnoException("eventfd", -eventfd, "");
        }
        wakeupCount.bytes().order(ByteOrder.nativeOrder()).putLong(0, 1);
        add(eventfd, READ, WAKEUP);
    }

    /** @param token a non-negative number that is reported with each event of this descriptor */
    public void add(int fd, int interest, int token) throws ErrnoException {
        control(ADD, fd, interest, token);
    }

    /** Changes the interest set. A descriptor that is already ready is reported again. */
    public void modify(int fd, int interest, int token) throws ErrnoException {
        control(MODIFY, fd, interest, token);
    }

    /** Needed before closing a descriptor that was duplicated or passed to another process. */
    public void remove(int fd) throws ErrnoException {
        control(DELETE, fd, 0, 0);
    }

    private void control(int operation, int fd, int interest, int token) throws ErrnoException {
        one.set(JAVA_INT_UNALIGNED, 0, interest);
        one.set(JAVA_INT_UNALIGNED, DATA, token);
        check("epoll_ctl", libc.epollCtl(epoll, operation, fd, one.address()), "fd " + fd);
    }

    /**
     * Waits for events, blocking the platform thread.
     *
     * @param millis the timeout; 0 returns immediately
     * @return the number of events; 0 if a signal interrupted the wait
     */
    public int await(int millis) throws ErrnoException {
        int n = libc.epollWait(epoll, events.address(), max, millis);
        if (n < 0 && n != -Errno.EINTR) {
            throw new ErrnoException("epoll_wait", -n, "");
        }
        return Math.max(0, n);
    }

    /** Returns the token of an event. It is negative for a {@link #wakeup}, which the caller should skip. */
    public int token(int event) {
        int token = events.get(JAVA_INT_UNALIGNED, (long) event * SIZE + DATA);
        if (token == WAKEUP) {
            libc.read(eventfd, counter.address(), 8);
        }
        return token;
    }

    public int ready(int event) {
        return events.get(JAVA_INT_UNALIGNED, (long) event * SIZE);
    }

    /** Interrupts the current wait, or the next one. May be called by any thread. */
    public synchronized void wakeup() {
        if (!closed) {
            wakeupLibc.write(eventfd, wakeupCount.address(0, 8), 8);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        libc.close(eventfd);
        libc.close(epoll);
    }

    private static int check(String call, int result, String arguments) throws ErrnoException {
        if (result < 0) {
            throw new ErrnoException(call, -result, arguments);
        }
        return result;
    }
}
