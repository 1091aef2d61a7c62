package dev.vt.edge.relay;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Ports for the listeners of an edge, whose routes need the number in advance. */
public final class TestPorts {
    private static final Queue<SocketChannel> RESERVED = new ConcurrentLinkedQueue<>();

    private TestPorts() {}

    /**
     * Returns a port that refuses connections until something listens on it. A socket stays bound to it until the JVM exits, so that the
     * kernel gives it neither to another test nor to an outgoing connection.
     */
    public static int reserve() throws IOException {
        SocketChannel socket = SocketChannel.open();
        RESERVED.add(socket);
        socket.bind(new InetSocketAddress(0));
        // Set after binding: a socket that allows reuse could be given a port that another one has reserved.
        socket.setOption(StandardSocketOptions.SO_REUSEADDR, true);
        return socket.socket().getLocalPort();
    }
}
