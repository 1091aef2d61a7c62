package dev.vt.edge.handoff;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A message from an event loop of the edge to the HTTP proxy. The token identifies a connection within that loop. */
public sealed interface Handoff {
    /** Large enough for the header, a ClientHello of the maximum size, and the read that completed it. */
    int MAX_BYTES = 1 << 16;

    /**
     * Passes a client's socket. The rest of the message is what the edge has already read from it.
     *
     * @param client the client address that the edge or a trusted proxy saw
     * @param serverName the normalized SNI name; empty on the plain HTTP port
     */
    record Open(long token, InetSocketAddress client, int port, String serverName) implements Handoff {
        public void write(ByteBuffer out) {
            out.putLong(token).putChar((char) port).putChar((char) client.getPort());
            putBytes(out, client.getAddress().getAddress());
            putBytes(out, serverName.getBytes(StandardCharsets.US_ASCII));
        }
    }

    /** Asks the proxy to reset a connection. */
    record Reset(long token) implements Handoff {
        public void write(ByteBuffer out) {
            out.putLong(token);
        }
    }

    /** Leaves the buffer's position at the client's bytes. */
    static Handoff read(ByteBuffer in) {
        long token = in.getLong();
        if (!in.hasRemaining()) {
            return new Reset(token);
        }
        int port = in.getChar();
        int clientPort = in.getChar();
        try {
            InetSocketAddress client = new InetSocketAddress(InetAddress.getByAddress(getBytes(in)), clientPort);
            return new Open(token, client, port, new String(getBytes(in), StandardCharsets.US_ASCII));
        } catch (UnknownHostException e) {
            throw new IllegalStateException("handoff with an invalid address", e);
        }
    }

    private static void putBytes(ByteBuffer out, byte[] bytes) {
        out.put((byte) bytes.length).put(bytes);
    }

    private static byte[] getBytes(ByteBuffer in) {
        byte[] bytes = new byte[in.get() & 0xff];
        in.get(bytes);
        return bytes;
    }
}
