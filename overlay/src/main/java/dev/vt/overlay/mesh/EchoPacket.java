package dev.vt.overlay.mesh;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * A datagram of the mesh echo protocol. It has 32 bytes, big-endian: the magic {@code "vtme"}, the kind (1 request, 2
 * reply), three zero bytes, a sequence number, the sender's monotonic time in nanoseconds, and its plan cursor. A reply
 * repeats the sequence number and time of its request.
 *
 * @param planCursor the id of the last event that the sender's plan reflects
 */
record EchoPacket(Kind kind, long sequence, long sentNanos, long planCursor) {
    static final int BYTES = 32;
    private static final int MAGIC = 0x76746d65;

    enum Kind {
        REQUEST(1),
        REPLY(2);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        private static Optional<Kind> of(int code) {
            return Arrays.stream(values()).filter(kind -> kind.code == code).findFirst();
        }
    }

    byte[] bytes() {
        return ByteBuffer.allocate(BYTES)
                .putInt(MAGIC)
                .put((byte) kind.code)
                .put(new byte[3])
                .putLong(sequence)
                .putLong(sentNanos)
                .putLong(planCursor)
                .array();
    }

    /** Returns empty if the datagram is not an echo packet. */
    static Optional<EchoPacket> parse(ByteBuffer datagram) {
        if (datagram.remaining() != BYTES || datagram.getInt() != MAGIC) {
            return Optional.empty();
        }
        Optional<Kind> kind = Kind.of(datagram.get());
        datagram.position(datagram.position() + 3);
        return kind.map(known -> new EchoPacket(known, datagram.getLong(), datagram.getLong(), datagram.getLong()));
    }

    EchoPacket answer(long cursor) {
        return new EchoPacket(Kind.REPLY, sequence, sentNanos, cursor);
    }
}
