package dev.vt.control.framework.http;

import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntSupplier;

/** Limits the number of streams that an org or a token has open on this server. Thread-safe. */
public final class StreamSlots {
    /** The permit for one open stream. Closing it releases the permit. */
    public interface Slot extends AutoCloseable {
        @Override
        void close();
    }

    private final String what;
    private final IntSupplier maxStreams;
    private final Map<String, Integer> open = new HashMap<>();

    /**
     * @param what the name of the streams in error messages
     * @param maxStreams the limit, read again for each stream
     */
    public StreamSlots(String what, IntSupplier maxStreams) {
        this.what = what;
        this.maxStreams = maxStreams;
    }

    /** @throws ProblemException {@code too_many_streams} */
    public synchronized Slot take(String subject) {
        int limit = maxStreams.getAsInt();
        int now = open.getOrDefault(subject, 0);
        if (now >= limit) {
            throw new ProblemException(
                    Problem.of(ErrorCode.TOO_MANY_STREAMS, "the limit of " + limit + " " + what + " has been reached")
                            .withDetails(Map.of("limit", limit)));
        }
        open.put(subject, now + 1);
        return () -> release(subject);
    }

    private synchronized void release(String subject) {
        open.computeIfPresent(subject, (k, n) -> n == 1 ? null : n - 1);
    }
}
