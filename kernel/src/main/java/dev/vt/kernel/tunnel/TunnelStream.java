package dev.vt.kernel.tunnel;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Objects;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One connection in a tunnel. One thread may read while another writes; closing the output ends that direction only. State is guarded by
 * this object's monitor, which is never held while a frame is sent.
 */
public final class TunnelStream implements Closeable {
    private final Tunnel tunnel;
    private final int id;
    private final int port;
    private final InputStream input = new Input();
    private final OutputStream output = new Output();

    private final Queue<byte[]> received = new ArrayDeque<>();
    private int waiting;
    private int taken;
    private int credit = Tunnel.WINDOW;
    private boolean endReceived;
    private boolean endSent;
    private @Nullable String code;

    TunnelStream(Tunnel tunnel, int id, int port) {
        this.tunnel = tunnel;
        this.id = id;
        this.port = port;
    }

    int id() {
        return id;
    }

    /** Returns the destination port. */
    public int port() {
        return port;
    }

    public InputStream input() {
        return input;
    }

    /** Returns the output stream. Closing it sends end-of-stream to the peer. */
    public OutputStream output() {
        return output;
    }

    /** Returns the reason the stream was aborted by a reset or the loss of the link, or null if it was not. */
    public synchronized @Nullable String code() {
        return code;
    }

    /** Aborts both directions with a reason of at most 64 ASCII characters. Does nothing if both have already ended. */
    public void reset(String reason) {
        if (fail(reason)) {
            try {
                tunnel.send(Tunnel.RESET, id, reason.getBytes(StandardCharsets.US_ASCII));
            } catch (IOException gone) {
                // The link is lost, so the peer's half of the stream has failed too.
                return;
            }
        }
    }

    @Override
    public void close() {
        reset("closed");
    }

    /** @return whether it was still open */
    boolean fail(String reason) {
        synchronized (this) {
            if (code != null || (endSent && endReceived)) {
                return false;
            }
            code = reason;
            notifyAll();
        }
        tunnel.forget(this);
        return true;
    }

    void onData(byte[] frame) {
        int length = frame.length - Tunnel.HEADER;
        synchronized (this) {
            if (length > 0 && !endReceived && waiting + taken + length <= Tunnel.WINDOW) {
                received.add(frame);
                waiting += length;
                notifyAll();
                return;
            }
        }
        throw new IllegalArgumentException("tunnel stream received data beyond its credit");
    }

    synchronized void onCredit(int more) {
        credit = (int) Math.min(Tunnel.WINDOW, credit + Integer.toUnsignedLong(more));
        notifyAll();
    }

    void onFin() {
        boolean over;
        synchronized (this) {
            endReceived = true;
            over = endSent;
            notifyAll();
        }
        if (over) {
            tunnel.forget(this);
        }
    }

    private synchronized void awaitWhile(BooleanSupplier condition) throws InterruptedIOException {
        try {
            while (condition.getAsBoolean()) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            InterruptedIOException io = new InterruptedIOException("interrupted");
            io.initCause(e);
            throw io;
        }
    }

    private IOException broken() {
        return new IOException("the connection was reset: " + code);
    }

    private final class Input extends InputStream {
        private byte[] part = new byte[0];
        private int at;

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] to, int offset, int length) throws IOException {
            Objects.checkFromIndexSize(offset, length, to.length);
            if (length == 0) {
                return 0;
            }
            if (at == part.length) {
                byte[] next = next();
                if (next == null) {
                    return -1;
                }
                part = next;
                at = Tunnel.HEADER;
            }
            int count = Math.min(length, part.length - at);
            System.arraycopy(part, at, to, offset, count);
            at += count;
            taken(count);
            return count;
        }

        private byte @Nullable [] next() throws IOException {
            synchronized (TunnelStream.this) {
                awaitWhile(() -> received.isEmpty() && !endReceived && code == null);
                if (code != null) {
                    throw broken();
                }
                return received.poll();
            }
        }

        private void taken(int count) throws IOException {
            int grant;
            synchronized (TunnelStream.this) {
                waiting -= count;
                taken += count;
                if (taken < Tunnel.WINDOW / 4 || endReceived || code != null) {
                    return;
                }
                grant = taken;
                taken = 0;
            }
            tunnel.send(Tunnel.CREDIT, id, ByteBuffer.allocate(4).putInt(grant).array());
        }
    }

    private final class Output extends OutputStream {
        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] from, int offset, int length) throws IOException {
            Objects.checkFromIndexSize(offset, length, from.length);
            for (int sent = 0; sent < length; ) {
                int count = allowed(Math.min(Tunnel.SLICE, length - sent));
                tunnel.send(Tunnel.DATA, id, Arrays.copyOfRange(from, offset + sent, offset + sent + count));
                sent += count;
            }
        }

        private int allowed(int wanted) throws IOException {
            synchronized (TunnelStream.this) {
                awaitWhile(() -> credit == 0 && code == null);
                if (code != null) {
                    throw broken();
                }
                if (endSent) {
                    throw new IOException("the output is closed");
                }
                int count = Math.min(wanted, credit);
                credit -= count;
                return count;
            }
        }

        @Override
        public void close() throws IOException {
            boolean over;
            synchronized (TunnelStream.this) {
                if (endSent || code != null) {
                    return;
                }
                endSent = true;
                over = endReceived;
            }
            if (over) {
                tunnel.forget(TunnelStream.this);
            }
            tunnel.send(Tunnel.FIN, id, new byte[0]);
        }
    }
}
