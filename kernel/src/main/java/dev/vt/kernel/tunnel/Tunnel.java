package dev.vt.kernel.tunnel;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * One end of a tunnel, which multiplexes byte streams over a link. A frame is {@code type u8 | stream u32 | payload},
 * big-endian:
 *
 * <pre>
 * 0x20 OPEN    port u16        sent only by the client, with an unused stream id
 * 0x21 DATA    1 to 32 KiB
 * 0x22 CREDIT  bytes u32       bytes consumed; each direction starts with {@link #WINDOW}
 * 0x23 FIN     –               no more DATA from the sender; the other direction stays open
 * 0x24 RESET   code, ASCII     aborts both directions
 * </pre>
 *
 * <p>Thread-safe.
 */
public final class Tunnel {
    /** The maximum number of bytes in flight in one direction of a stream. */
    public static final int WINDOW = 256 * 1024;

    static final byte OPEN = 0x20;
    static final byte DATA = 0x21;
    static final byte CREDIT = 0x22;
    static final byte FIN = 0x23;
    static final byte RESET = 0x24;
    static final int HEADER = 5;
    static final int SLICE = 32 * 1024;
    private static final int MAX_CODE = 64;

    /** The transport to the peer. Sends frames in order and blocks while it is full. Called from any thread. */
    @FunctionalInterface
    public interface Link {
        /** @throws IOException if the link is lost */
        void send(byte[] frame) throws IOException;
    }

    private final Link link;
    private final Consumer<TunnelStream> opened;
    private final int maxStreams;
    private final Map<Integer, TunnelStream> streams = new ConcurrentHashMap<>();
    private final AtomicInteger lastId = new AtomicInteger();
    private volatile boolean lost;

    private Tunnel(Link link, int maxStreams, Consumer<TunnelStream> opened) {
        this.link = link;
        this.maxStreams = maxStreams;
        this.opened = opened;
    }

    /** Creates the end that opens streams. */
    public static Tunnel client(Link link) {
        return new Tunnel(link, 0, stream -> {});
    }

    /**
     * Creates the end that accepts streams.
     *
     * @param maxStreams the limit on concurrent streams; further ones are reset with {@code busy}
     * @param opened called for each new stream; must not block
     */
    public static Tunnel server(Link link, int maxStreams, Consumer<TunnelStream> opened) {
        return new Tunnel(link, maxStreams, opened);
    }

    /** Whether a frame with this first byte is a tunnel frame. */
    public static boolean carries(byte type) {
        return type >= OPEN && type <= RESET;
    }

    /** @throws IOException if the link is lost */
    public TunnelStream open(int port) throws IOException {
        TunnelStream stream = new TunnelStream(this, lastId.incrementAndGet(), port);
        streams.put(stream.id(), stream);
        send(OPEN, stream.id(), new byte[] {(byte) (port >> 8), (byte) port});
        if (lost) {
            stream.fail("lost");
        }
        return stream;
    }

    /** Returns the number of open streams. */
    public int size() {
        return streams.size();
    }

    /**
     * Handles a received frame. Never waits for a reader.
     *
     * @throws IllegalArgumentException if the frame violates the protocol
     */
    public void receive(byte[] frame) {
        if (frame.length < HEADER) {
            throw new IllegalArgumentException("tunnel frame is too short: " + frame.length + " bytes");
        }
        ByteBuffer in = ByteBuffer.wrap(frame);
        byte type = in.get();
        int id = in.getInt();
        if (type == OPEN) {
            accept(id, in);
            return;
        }
        TunnelStream stream = streams.get(id);
        if (stream == null) {
            // The stream was reset locally, and the peer has not yet received the reset.
            return;
        }
        switch (type) {
            case DATA -> stream.onData(frame);
            case CREDIT -> {
                require(in.remaining() == 4, "credit");
                stream.onCredit(in.getInt());
            }
            case FIN -> stream.onFin();
            case RESET -> {
                require(in.remaining() <= MAX_CODE, "code");
                stream.fail(new String(frame, HEADER, in.remaining(), StandardCharsets.US_ASCII));
            }
            default -> throw new IllegalArgumentException("unknown tunnel frame type " + type);
        }
    }

    private void accept(int id, ByteBuffer in) {
        require(in.remaining() == 2 && maxStreams > 0, "stream");
        TunnelStream stream = new TunnelStream(this, id, Short.toUnsignedInt(in.getShort()));
        require(streams.putIfAbsent(id, stream) == null, "number");
        if (streams.size() > maxStreams) {
            stream.reset("busy");
        } else {
            opened.accept(stream);
        }
    }

    private static void require(boolean holds, String what) {
        if (!holds) {
            throw new IllegalArgumentException("tunnel frame has an invalid " + what);
        }
    }

    /** Fails all streams after the link is lost. */
    public void lost() {
        lost = true;
        List.copyOf(streams.values()).forEach(stream -> stream.fail("lost"));
    }

    void send(byte type, int id, byte[] payload) throws IOException {
        link.send(ByteBuffer.allocate(HEADER + payload.length)
                .put(type)
                .putInt(id)
                .put(payload)
                .array());
    }

    void forget(TunnelStream stream) {
        streams.remove(stream.id(), stream);
    }
}
