package dev.vt.control.framework.http;

import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntSupplier;

/** Bounds how many streams an org or a token has open at this server (api.md §8). Thread-safe. */
public final class StreamSlots {
    /** One open stream; closing gives it back. */
    public interface Slot extends AutoCloseable {
        @Override
        void close();
    }

    private final String what;
    private final IntSupplier most;
    private final Map<String, Integer> open = new HashMap<>();

    /**
     * @param what they are called in a refusal
     * @param most asked anew for each stream
     */
    public StreamSlots(String what, IntSupplier most) {
        this.what = what;
        this.most = most;
    }

    /** @throws ProblemException {@code too_many_streams} */
    public synchronized Slot take(String subject) {
        int limit = most.getAsInt();
        int now = open.getOrDefault(subject, 0);
        if (now >= limit) {
            throw new ProblemException(
                    Problem.of(ErrorCode.TOO_MANY_STREAMS, "there are " + limit + " " + what + " open already")
                            .withDetails(Map.of("limit", limit)));
        }
        open.put(subject, now + 1);
        return () -> give(subject);
    }

    private synchronized void give(String subject) {
        open.computeIfPresent(subject, (k, n) -> n == 1 ? null : n - 1);
    }
}
