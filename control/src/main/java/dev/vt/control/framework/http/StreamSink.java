package dev.vt.control.framework.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * The client's end of a stream, as SSE or NDJSON. Used by one thread, the connection's. Writing blocks while the client does
 * not read: that is the back-pressure.
 */
public interface StreamSink {
    /**
     * Sends one object; {@code type} and {@code ts} are added if absent.
     *
     * @param type {@code event}, {@code log}, {@code head}, {@code gap}, {@code partial}
     * @param cursor to resume after this object (the SSE {@code id:}), or null
     * @throws UncheckedIOException when the client is gone
     */
    void send(String type, @Nullable String cursor, ObjectNode data);

    /**
     * Whether the stream must end now: its time is over, its caller has lost access, or the server stops. Cheap; call it at
     * least twice a second. The server then sends {@code end} itself. After a loss of access, {@link #send} drops everything.
     */
    boolean ended();
}
