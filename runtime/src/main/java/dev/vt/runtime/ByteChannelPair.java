package dev.vt.runtime;

import java.io.Closeable;
import java.io.InputStream;
import java.io.OutputStream;

/** A bidirectional connection. Reads and writes block and may run on different threads. */
public interface ByteChannelPair extends Closeable {
    InputStream input();

    OutputStream output();
}
