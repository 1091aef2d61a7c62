package dev.vt.edge.http;

import io.netty.channel.WriteBufferWaterMark;
import java.time.Duration;

/** The fixed limits of the proxy, as listed in docs/guides/http-proxy.md. Times are in nanoseconds. */
final class Limits {
    static final int MAX_REQUEST_LINE = 16 << 10;
    static final int MAX_REQUEST_HEADERS = 32 << 10;
    static final int MAX_HEADER_FIELDS = 100;
    static final int MAX_RESPONSE_HEADERS = 64 << 10;
    static final int MAX_CHUNK = 64 << 10;
    /** The largest request body that is retained for a retry. */
    static final int MAX_REPLAY_BYTES = 64 << 10;
    /** Per loop. Each takes about 300 KiB of native memory; further responses are sent as they are. */
    static final int MAX_COMPRESSIONS = 256;
    /** Reading from one side pauses while the other side's write buffer is above the high-water mark. */
    static final WriteBufferWaterMark WRITE_BUFFER = new WriteBufferWaterMark(32 << 10, 64 << 10);

    /** The timeout for the TLS handshake, and for a request head from its first byte. */
    static final long HEAD_TIMEOUT = Duration.ofSeconds(10).toNanos();

    static final long KEEP_ALIVE = Duration.ofSeconds(75).toNanos();
    /**
     * The idle timeout while the edge drains. A busy client gets {@code Connection: close} before its connection is
     * closed.
     */
    static final long DRAINING_KEEP_ALIVE = Duration.ofSeconds(2).toNanos();
    /** The timeout for a client that neither sends its body nor reads the response. */
    static final long CLIENT_STALL = Duration.ofSeconds(60).toNanos();
    /** The timeout for a backend to start its response. */
    static final long RESPONSE_TIMEOUT = Duration.ofMinutes(5).toNanos();
    /** How long the rest of a request is discarded after its response, so that a reset does not destroy the response. */
    static final long LINGER = Duration.ofSeconds(5).toNanos();

    private Limits() {}
}
