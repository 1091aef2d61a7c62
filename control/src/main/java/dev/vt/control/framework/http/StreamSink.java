package dev.vt.control.framework.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * Sends objects to a client as SSE or NDJSON. Used only by the connection's thread. Writes block while the client does
 * not read, which provides backpressure.
 */
public interface StreamSink {
    /**
     * Sends one object; {@code type} and {@code ts} are added if absent.
     *
     * @param type {@code event}, {@code log}, {@code head}, {@code gap}, {@code partial}
     * @param cursor to resume after this object (the SSE {@code id:}), or null
     * @throws UncheckedIOException if the client has disconnected
     */
    void send(String type, @Nullable String cursor, ObjectNode data);

    /**
     * Whether the stream must end: it has reached its maximum duration, its caller has lost access, or the server is
     * stopping. Cheap; call it at least twice a second. The server then sends {@code end} itself. After a loss of
     * access, {@link #send} drops everything.
     */
    boolean ended();
}
