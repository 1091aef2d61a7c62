package dev.vt.edge.relay;

import dev.vt.os.ErrnoException;
import dev.vt.os.Poller;

/**
 * One socket of a connection, client or backend, and its readiness. Polling is edge-triggered, so a recorded state
 * holds until a system call shows otherwise. Used by its connection's loop.
 */
final class Side {
    private static final int READING = Poller.READ | Poller.URGENT | Poller.PEER_FINISHED | Poller.EDGE;

    /** The maximum unsent bytes that the kernel queues for a slow peer. */
    static final int MAX_UNSENT = 1 << 16;

    /** The receive buffer size for a nearby peer. The kernel doubles it for its own overhead. */
    private static final int MAX_UNREAD = 1 << 16;

    /** In bytes. The kernel does not grow a receive buffer until more than this is read within one round trip. */
    private static final int FEW_MESSAGES = 1 << 13;

    /**
     * The maximum round-trip time of a nearby peer, in microseconds. At this distance {@link #MAX_UNREAD} allows 64
     * MB/s.
     */
    private static final int NEAR = 1000;

    /** Fits into a packet of any network (RFC 8200: 1280 bytes with headers). */
    private static final int ONE_PACKET = 1200;

    private final Connection connection;
    private final boolean client;
    private final int fd;
    private int slot = -1;
    private int interest;
    private boolean readable;
    private boolean writable = true;
    private boolean finished;
    private boolean urgent;
    private boolean failing;
    private boolean bufferSettled;
    private boolean delaying;

    Side(Connection connection, boolean client, int fd) {
        this.connection = connection;
        this.client = client;
        this.fd = fd;
        this.delaying = !client;
    }

    Connection connection() {
        return connection;
    }

    boolean isClient() {
        return client;
    }

    int fd() {
        return fd;
    }

    /** @param connecting whether to also watch for the completion of a connect */
    void watch(EventLoop loop, boolean connecting) throws ErrnoException {
        interest = connecting ? READING | Poller.WRITE : READING;
        slot = loop.watch(this, fd, interest);
    }

    boolean isWatched() {
        return slot >= 0;
    }

    /** Records the events that the poller reported. */
    void note(int events) {
        if ((events & Poller.ERROR) != 0) {
            failing = true;
            readable = true;
        }
        if ((events & (Poller.READ | Poller.PEER_FINISHED | Poller.HANGUP)) != 0) {
            readable = true;
        }
        if ((events & (Poller.PEER_FINISHED | Poller.HANGUP)) != 0) {
            finished = true;
        }
        if ((events & Poller.URGENT) != 0) {
            urgent = true;
        }
        if ((events & Poller.WRITE) != 0) {
            writable = true;
        }
    }

    boolean isReadable() {
        return readable;
    }

    /** Records that all available bytes were read; new bytes cause another event. */
    void drained() {
        readable = false;
    }

    /** Whether the peer has sent its end of stream, read or not. */
    boolean hasPeerFinished() {
        return finished;
    }

    /**
     * Returns whether a short read has consumed the last bytes of the stream. Once the FIN has arrived, all data is
     * buffered and only urgent data can end a read early. A reset does not count as the end of the stream.
     */
    boolean endsWithShortRead() {
        return finished && !urgent && !failing;
    }

    /**
     * Disables Nagle's algorithm before the second write, or before a first write of several packets. One small write
     * is sent immediately anyway, and most short connections make no other write to their backend. Client sockets
     * inherit the option from the listener.
     */
    void beforeWrite(EventLoop loop, boolean first, int count) {
        if (delaying && !(first && count <= ONE_PACKET)) {
            delaying = false;
            loop.sockets().noDelay(fd);
            loop.sockets().limitUnsent(fd, MAX_UNSENT);
        }
    }

    /**
     * Limits the receive buffer of a nearby peer that sends bulk data. The kernel would otherwise buffer megabytes for
     * a stalled receiver, which only a distant peer needs. The limit is set before the kernel grows the buffer:
     * shrinking it drops data within the advertised window, and the peer then waits 200 ms to retransmit.
     *
     * @param total the bytes read from this socket so far
     */
    void afterRead(EventLoop loop, long total) {
        if (bufferSettled || total < FEW_MESSAGES) {
            return;
        }
        bufferSettled = true;
        int roundTrip = loop.sockets().roundTrip(fd);
        if (roundTrip >= 0 && roundTrip <= NEAR) {
            loop.sockets().limitReceiveBuffer(fd, MAX_UNREAD);
        }
    }

    boolean isWritable() {
        return writable;
    }

    /** Records that the send buffer is full, and watches for it to become writable. */
    void full(EventLoop loop) throws ErrnoException {
        writable = false;
        if ((interest & Poller.WRITE) == 0) {
            interest |= Poller.WRITE;
            loop.rewatch(fd, interest, slot);
        }
    }

    /** Closes this process's descriptor of a socket that was passed to another one. */
    void release(EventLoop loop) {
        loop.forgetShared(slot, fd);
        loop.sockets().close(fd);
    }

    /** @param abruptly whether the peer receives a reset */
    void close(EventLoop loop, boolean abruptly) {
        if (slot >= 0) {
            loop.forget(slot, fd);
        }
        if (abruptly) {
            loop.sockets().reset(fd);
        } else {
            loop.sockets().close(fd);
        }
    }
}
