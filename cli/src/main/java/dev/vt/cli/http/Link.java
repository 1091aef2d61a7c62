package dev.vt.cli.http;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;

/**
 * An open connection to a server.
 *
 * @param origin the scheme, host, port and address
 * @param plain the TCP socket, which another thread can close without waiting for a TLS read
 * @param socket the TLS socket, or the TCP socket again
 */
record Link(String origin, Socket plain, Socket socket, InputStream in) {
    Link(String origin, Socket plain, Socket socket) throws IOException {
        this(origin, plain, socket, new BufferedInputStream(socket.getInputStream(), 16 * 1024));
    }

    void discard() {
        try {
            plain.close();
        } catch (IOException closedAlready) {
            // Nothing was in flight.
        }
    }
}
