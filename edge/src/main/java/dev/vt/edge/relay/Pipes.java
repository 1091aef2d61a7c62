package dev.vt.edge.relay;

import dev.vt.os.StreamSockets;
import org.jspecify.annotations.Nullable;

/** A bounded pool of empty pipes for splicing. Used by one loop. */
final class Pipes {
    private static final int MAX_POOLED = 128;

    private final StreamSockets sockets;
    private final Pipe[] kept = new Pipe[MAX_POOLED];
    private int count;

    Pipes(StreamSockets sockets) {
        this.sockets = sockets;
    }

    /** The two file descriptors of a pipe. */
    record Pipe(int readEnd, int writeEnd) {}

    /** @return null if the process has no descriptors left for one */
    @Nullable
    Pipe take() {
        if (count > 0) {
            return kept[--count];
        }
        long ends = sockets.pipe(Flow.MAX_SPLICED);
        return ends < 0 ? null : new Pipe((int) ends, (int) (ends >>> 32));
    }

    /** @param empty whether the pipe is empty; otherwise it cannot be reused and is closed */
    void give(Pipe pipe, boolean empty) {
        if (empty && count < MAX_POOLED) {
            kept[count++] = pipe;
        } else {
            close(pipe);
        }
    }

    void close() {
        while (count > 0) {
            close(kept[--count]);
        }
    }

    private void close(Pipe pipe) {
        sockets.close(pipe.readEnd());
        sockets.close(pipe.writeEnd());
    }
}
