package dev.vt.edge.handoff;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A message of an edge loop to the proxy. The token names a connection among those of that loop. */
public sealed interface Handoff {
    /** Fits the header, a hello of the largest allowed size and the read that completed it. */
    int MAX_BYTES = 1 << 16;

    /**
     * Comes with the client's socket; the rest of the message is what the edge has already read from it.
     *
     * @param client as the edge or a trusted proxy saw it
     * @param serverName of the TLS hello, normalized; empty on the plain port
     */
    record Open(long token, InetSocketAddress client, int port, String serverName) implements Handoff {
        public void write(ByteBuffer out) {
            out.putLong(token).putChar((char) port).putChar((char) client.getPort());
            putBytes(out, client.getAddress().getAddress());
            putBytes(out, serverName.getBytes(StandardCharsets.US_ASCII));
        }
    }

    /** Ends a connection with a reset. */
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
