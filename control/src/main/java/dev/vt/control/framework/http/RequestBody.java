package dev.vt.control.framework.http;

import java.io.IOException;
import java.io.OutputStream;

/** The body of a request, which is read only when it is needed, and only in one of the two ways. */
@FunctionalInterface
public interface RequestBody {
    byte[] get();

    /** Passes the body on as it arrives, if the transport can. A refusal may follow after a part has been written. */
    default void writeTo(OutputStream out) throws IOException {
        out.write(get());
    }
}
