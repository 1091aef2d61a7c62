package dev.vt.edge.relay;

import dev.vt.api.node.SleepStatus;
import dev.vt.edge.table.Backend;
import dev.vt.edge.table.Route;
import dev.vt.os.Errno;
import dev.vt.os.ErrnoException;
import dev.vt.os.NativeBuffer;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tries a route's backends in turn until one accepts the client's first bytes. Used by its connection's loop. */
final class Dial {
    private final Connection connection;
    private final EventLoop loop;
    private final Route route;
    private final FirstBytes kept;
    private final List<Backend> candidates;
    private int candidate = -1;
    /** The number of attempts that timed out on a backend that may be waking. They are repeated until the wake timeout. */
    private int wakeAttempts;

    private @Nullable Side side;
    private long begun;
    private boolean hasWaited;

    /** @param kept the client's first bytes, unless they are still in the loop's buffer */
    Dial(Connection connection, EventLoop loop, Route route, FirstBytes kept) {
        this.connection = connection;
        this.loop = loop;
        this.route = route;
        this.kept = kept;
        this.candidates = route.candidates(loop.now(), loop.settings().connectAttempts());
    }

    /** Returns the backend that is being tried or is connected. */
    Backend current() {
        return candidates.get(candidate % candidates.size());
    }

    /** Returns the backend socket; null between attempts and after all have failed. */
    @Nullable
    Side side() {
        return side;
    }

    /** Returns the number of failed attempts. */
    int retries() {
        return Math.max(0, candidate);
    }

    /**
     * Connects to the next backend.
     *
     * @param fresh the number of client bytes in the loop's buffer that have not been copied to {@link FirstBytes}
     */
    void next(int fresh) throws ErrnoException {
        while (true) {
            long now = System.nanoTime();
            Duration limit = wakeAttempts > 0
                    ? SleepStatus.WAKE_TIMEOUT
                    : loop.settings().times().connectAll();
            boolean spent = candidate >= 0 && now - begun > limit.toNanos();
            if (candidate < 0) {
                begun = now;
            }
            if (spent || ++candidate >= candidates.size() + wakeAttempts) {
                connection.noBackend(candidates.isEmpty() ? EndReason.NO_BACKEND : EndReason.CONNECT_FAILED);
                return;
            }
            InetSocketAddress address = current().address();
            int fd = loop.sockets().open(address.getAddress());
            if (fd < 0) {
                noteFailure(false);
                continue;
            }
            Side opened = new Side(connection, false, fd);
            side = opened;
            if (fresh > 0 || !kept.isEmpty()) {
                // Delay the ACK, so that the last packet of the TCP handshake can carry the ClientHello.
                loop.sockets().setQuickAck(fd, false);
            }
            int result = loop.sockets().connect(fd, address);
            if (result < 0 && result != -Errno.EINPROGRESS) {
                noteFailure(false);
                continue;
            }
            connection.attempted();
            deliver(opened, fresh);
            return;
        }
    }

    /**
     * Sends the PROXY header and the ClientHello in one write. The write is attempted right after the connect, because
     * the handshake with a nearby backend has finished by then. Until it succeeds nothing has been delivered, so the
     * next backend can safely be tried.
     */
    void deliver(Side to, int fresh) throws ErrnoException {
        NativeBuffer scratch = loop.scratch();
        int length = fresh;
        if (!kept.isEmpty()) {
            length = kept.length();
            kept.copyTo(scratch.bytes(), FirstBytes.HEADROOM);
        }
        int start = FirstBytes.HEADROOM;
        if (route.proxyV2()) {
            byte[] header = connection.proxyHeader(route);
            start -= header.length;
            scratch.bytes().put(start, header);
        }
        int total = FirstBytes.HEADROOM + length - start;
        to.beforeWrite(loop, true, total);
        int written = loop.sockets().write(to.fd(), scratch, start, total, 0);
        if (written >= 0) {
            kept.clear();
            connection.established(to, begun, length, start + written, total - written);
        } else if (written != -Errno.EAGAIN) {
            noteFailure(false);
            next(fresh);
        } else if (!to.isWatched()) {
            if (kept.isEmpty()) {
                kept.append(scratch.bytes(), FirstBytes.HEADROOM, fresh);
            }
            to.watch(loop, true);
            loop.awaitConnect(
                    connection,
                    current(),
                    connection.attempt(),
                    !hasWaited && candidates.stream().noneMatch(Backend::sleeps));
            hasWaited = true;
        }
    }

    /** Tries the next backend after a connect timeout. */
    void timedOut() throws ErrnoException {
        if (current().sleeps()) {
            wakeAttempts++;
        }
        noteFailure(true);
        next(0);
    }

    /** Fails the connection at the overall connect deadline, even if the current attempt has only just started. */
    void giveUp() {
        noteFailure(true);
        connection.noBackend(EndReason.CONNECT_FAILED);
    }

    private void noteFailure(boolean timeout) {
        loop.observer().connectFailed(timeout);
        route.connectFailed(current(), loop.now(), loop.settings().ejection());
        Side failed = side;
        side = null;
        if (failed != null) {
            failed.close(loop, false);
        }
    }
}
