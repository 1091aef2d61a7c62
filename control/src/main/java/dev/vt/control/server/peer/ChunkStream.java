package dev.vt.control.server.peer;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.function.Function;

/**
 * Presents the chunks of a streaming call as an input stream, with one chunk in memory. Closing it ends the call and
 * closes its connection. Not thread-safe.
 */
final class ChunkStream<T> extends InputStream {
    private final ManagedChannel channel;
    private final Iterator<T> chunks;
    private final Function<T, ByteString> data;
    private final Function<StatusRuntimeException, IOException> broken;
    private ByteBuffer current = ByteBuffer.allocate(0);

    /** @param broken converts a failure of the call to the exception that the reader sees */
    ChunkStream(
            ManagedChannel channel,
            Iterator<T> chunks,
            Function<T, ByteString> data,
            Function<StatusRuntimeException, IOException> broken) {
        this.channel = channel;
        this.chunks = chunks;
        this.data = data;
        this.broken = broken;
    }

    private boolean advance() throws IOException {
        try {
            while (!current.hasRemaining()) {
                if (!chunks.hasNext()) {
                    return false;
                }
                current = data.apply(chunks.next()).asReadOnlyByteBuffer();
            }
            return true;
        } catch (StatusRuntimeException e) {
            throw broken.apply(e);
        }
    }

    @Override
    public int read() throws IOException {
        return advance() ? current.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] out, int from, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (!advance()) {
            return -1;
        }
        int count = Math.min(length, current.remaining());
        current.get(out, from, count);
        return count;
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
