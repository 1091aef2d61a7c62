package dev.vt.edge.handoff;

import java.nio.ByteBuffer;

/**
 * The proxy's report that it has closed a connection. One message holds several reports.
 *
 * @param received bytes from the client, on the wire
 * @param sent bytes to the client, on the wire
 */
public record ClosedConnection(long token, long received, long sent) {
    public static final int MAX_PER_MESSAGE = 256;

    public void write(ByteBuffer out) {
        out.putLong(token).putLong(received).putLong(sent);
    }

    public static ClosedConnection read(ByteBuffer in) {
        return new ClosedConnection(in.getLong(), in.getLong(), in.getLong());
    }
}
