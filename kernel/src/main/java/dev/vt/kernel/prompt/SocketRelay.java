package dev.vt.kernel.prompt;

import java.io.Closeable;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Relays each connection to one fixed address, between TCP and Unix sockets, without reading it. One virtual thread
 * accepts, and two serve each connection. Closing ends all connections.
 */
public final class SocketRelay implements Closeable {
    private static final int MAX_CONNECTIONS = 32;
    private static final int BUFFER_BYTES = 16 * 1024;

    private final ServerSocketChannel listener;
    private final SocketAddress target;
    private final Set<Thread> connections = ConcurrentHashMap.newKeySet();

    private SocketRelay(ServerSocketChannel listener, SocketAddress target) {
        this.listener = listener;
        this.target = target;
    }

    public static SocketRelay start(SocketAddress listen, SocketAddress target) throws IOException {
        ServerSocketChannel listener = listen instanceof UnixDomainSocketAddress
                ? ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                : ServerSocketChannel.open();
        try {
            listener.bind(listen);
        } catch (IOException e) {
            listener.close();
            throw e;
        }
        SocketRelay relay = new SocketRelay(listener, target);
        Thread.ofVirtual().name("relay-accept").start(relay::accept);
        return relay;
    }

    public SocketAddress address() throws IOException {
        return listener.getLocalAddress();
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }

    private void accept() {
        try {
            while (true) {
                SocketChannel client = listener.accept();
                if (connections.size() >= MAX_CONNECTIONS) {
                    client.close();
                    continue;
                }
                Thread connection = Thread.ofVirtual().name("relay").unstarted(() -> serve(client));
                connections.add(connection);
                connection.start();
            }
        } catch (IOException closed) {
            // An interrupt closes the channel that a thread is blocked on.
            connections.forEach(Thread::interrupt);
        }
    }

    /** Returns when the target has finished sending, or when either side fails. */
    private void serve(SocketChannel client) {
        try (client;
                SocketChannel server = SocketChannel.open(target)) {
            Thread.ofVirtual().name("relay").start(() -> copy(client, server));
            copy(server, client);
        } catch (IOException unreachable) {
            // The client sees a closed connection and reports it.
        } finally {
            connections.remove(Thread.currentThread());
        }
    }

    private static void copy(SocketChannel from, SocketChannel to) {
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try {
            while (from.read(buffer.clear()) >= 0) {
                to.write(buffer.flip());
            }
            to.shutdownOutput();
        } catch (IOException disconnected) {
            closeQuietly(to);
        }
    }

    private static void closeQuietly(SocketChannel channel) {
        try {
            channel.close();
        } catch (IOException alreadyBroken) {
            // Nothing is left to release.
        }
    }
}
