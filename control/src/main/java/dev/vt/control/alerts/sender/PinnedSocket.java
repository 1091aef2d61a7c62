package dev.vt.control.alerts.sender;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.List;
import javax.net.SocketFactory;

/**
 * A connection to an address that the guard has checked. The mail library receives it already connected, so it does not matter
 * what the name resolves to by then. It limits the bytes read, because the library buffers an answer of any length. Used by
 * one thread.
 */
final class PinnedSocket extends Socket {
    private static final int MAX_BYTES = 256 << 10;
    private static final int CONNECT_TIMEOUT_MILLIS = 4000;

    private long received;

    private PinnedSocket() {}

    /** Connects to the first of the addresses that accepts. */
    static PinnedSocket open(List<InetAddress> addresses, int port) throws IOException {
        ConnectException failure = new ConnectException("no address accepts a connection");
        for (InetAddress address : addresses) {
            PinnedSocket socket = new PinnedSocket();
            try {
                socket.connect(new InetSocketAddress(address, port), CONNECT_TIMEOUT_MILLIS);
                return socket;
            } catch (IOException e) {
                socket.close();
                failure.addSuppressed(e);
            }
        }
        throw failure;
    }

    @Override
    public void connect(SocketAddress endpoint, int timeout) throws IOException {
        if (!isConnected()) {
            super.connect(endpoint, timeout);
        }
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return new FilterInputStream(super.getInputStream()) {
            @Override
            public int read() throws IOException {
                count(1);
                return in.read();
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int read = in.read(buffer, offset, length);
                count(Math.max(0, read));
                return read;
            }
        };
    }

    private void count(int bytes) throws IOException {
        received += bytes;
        if (received > MAX_BYTES) {
            throw new IOException("the answer is too long");
        }
    }

    /** Returns a factory that always returns this socket. */
    SocketFactory asFactory() {
        return new SocketFactory() {
            @Override
            public Socket createSocket() {
                return PinnedSocket.this;
            }

            @Override
            public Socket createSocket(String host, int port) {
                return createSocket();
            }

            @Override
            public Socket createSocket(String host, int port, InetAddress local, int localPort) {
                return createSocket();
            }

            @Override
            public Socket createSocket(InetAddress host, int port) {
                return createSocket();
            }

            @Override
            public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
                return createSocket();
            }
        };
    }
}
