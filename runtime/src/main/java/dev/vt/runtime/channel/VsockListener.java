package dev.vt.runtime.channel;

import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.UnixChannel;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts a guest's vsock control connections on the Unix socket that the VMM forwards them to. Only the newest
 * connection is kept, so a guest that connects repeatedly uses one descriptor. A virtual thread accepts; thread-safe.
 */
public final class VsockListener implements Closeable {
    private static final Logger log = LoggerFactory.getLogger(VsockListener.class);
    private static final int BACKLOG = 8;

    private final ServerSocketChannel server;
    private @Nullable SocketChannel waiting;
    private @Nullable Transport line;
    private boolean closed;

    private VsockListener(ServerSocketChannel server) {
        this.server = server;
    }

    /**
     * Starts listening.
     *
     * @param socket a path of at most 107 bytes; an existing socket file is replaced
     */
    public static VsockListener listen(Path socket) throws IOException {
        Files.deleteIfExists(socket);
        ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            server.bind(UnixDomainSocketAddress.of(socket), BACKLOG);
        } catch (IOException e) {
            server.close();
            throw e;
        }
        VsockListener guest = new VsockListener(server);
        Thread.ofVirtual().name("guest-calls " + socket).start(guest::accept);
        return guest;
    }

    /**
     * Returns a new stream to the guest and closes the previous one. Reads and writes block until the guest connects.
     */
    public ByteChannelPair transport() {
        Transport fresh = new Transport();
        Transport before;
        synchronized (this) {
            before = line;
            line = fresh;
            SocketChannel call = waiting;
            waiting = null;
            if (closed) {
                fresh.close();
            } else if (call != null && isIdle(call)) {
                fresh.answer(call);
            } else {
                closeQuietly(call);
            }
        }
        if (before != null) {
            before.close();
        }
        return fresh;
    }

    /** Stops listening and closes the current stream. Later streams are already closed. */
    @Override
    public void close() {
        Transport open;
        synchronized (this) {
            closed = true;
            closeQuietly(waiting);
            waiting = null;
            open = line;
        }
        if (open != null) {
            open.close();
        }
        try {
            server.close();
        } catch (IOException e) {
            log.debug("closing the guest listener failed", e);
        }
    }

    private void accept() {
        try {
            while (true) {
                take(server.accept());
            }
        } catch (IOException e) {
            log.debug("guest listener stopped accepting connections", e);
        }
    }

    private synchronized void take(SocketChannel call) {
        if (closed) {
            closeQuietly(call);
        } else if (line == null || !line.answer(call)) {
            closeQuietly(waiting);
            waiting = call;
        }
    }

    /**
     * Whether the connection is open and idle. A guest sends nothing before SYNC, so any read result means that it is
     * unusable.
     */
    private static boolean isIdle(SocketChannel call) {
        try {
            call.configureBlocking(false);
            boolean quiet = call.read(ByteBuffer.allocate(1)) == 0;
            call.configureBlocking(true);
            return quiet;
        } catch (IOException e) {
            return false;
        }
    }

    private static void closeQuietly(@Nullable SocketChannel call) {
        if (call == null) {
            return;
        }
        try {
            call.close();
        } catch (IOException e) {
            log.debug("closing a guest connection failed", e);
        }
    }

    /** A stream to the guest that may still be waiting for its connection. */
    private static final class Transport implements ByteChannelPair {
        private final CompletableFuture<UnixChannel> connection = new CompletableFuture<>();
        private final InputStream input = new Input();
        private final OutputStream output = new Output();

        /** Attaches the connection. Returns false if this stream already has one or is closed. */
        boolean answer(SocketChannel call) {
            return connection.complete(new UnixChannel(call));
        }

        private UnixChannel connected() throws IOException {
            try {
                return connection.get();
            } catch (CancellationException | ExecutionException e) {
                throw new IOException("the stream was closed before the guest connected", e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted while waiting for the guest to connect", e);
            }
        }

        @Override
        public InputStream input() {
            return input;
        }

        @Override
        public OutputStream output() {
            return output;
        }

        @Override
        public void close() {
            if (connection.cancel(false) || connection.isCompletedExceptionally()) {
                return;
            }
            try {
                connection.join().close();
            } catch (IOException e) {
                log.debug("closing a stream failed", e);
            }
        }

        private final class Input extends InputStream {
            @Override
            public int read() throws IOException {
                return connected().input().read();
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                return connected().input().read(target, offset, length);
            }
        }

        private final class Output extends OutputStream {
            @Override
            public void write(int value) throws IOException {
                connected().output().write(value);
            }

            @Override
            public void write(byte[] source, int offset, int length) throws IOException {
                connected().output().write(source, offset, length);
            }
        }
    }
}
