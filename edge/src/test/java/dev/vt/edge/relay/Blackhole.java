package dev.vt.edge.relay;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;

/** A port on {@code ::1} whose accept queue is full, so that handshakes get no response, as if packets were lost. */
final class Blackhole implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 1, RelayFixture.LOOPBACK);
    private final List<Socket> fillers = new ArrayList<>();

    Blackhole() throws IOException {
        for (int i = 0; i < 10; i++) {
            Socket socket = new Socket();
            fillers.add(socket);
            try {
                socket.connect(server.getLocalSocketAddress(), 200);
            } catch (SocketTimeoutException e) {
                return;
            }
        }
        throw new AssertionError("the queue never fills");
    }

    int port() {
        return server.getLocalPort();
    }

    /** Starts accepting and closing connections, so that handshakes succeed. */
    void open() {
        Thread.ofVirtual().start(() -> {
            while (!server.isClosed()) {
                try (Socket taken = server.accept()) {
                    taken.shutdownOutput();
                } catch (IOException e) {
                    return;
                }
            }
        });
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (Socket each : fillers) {
            each.close();
        }
    }
}
