package dev.vt.edge.relay;

import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A queue of connections that wait with the same timeout. Insertion order is expiry order, so nothing is sorted. If the
 * timeout is shortened, new entries do not expire before the older ones. Used by one loop.
 */
final class Deadlines {
    private final LongSupplier timeout;
    private final Consumer<Connection> onExpiry;
    private final ArrayDeque<Entry> queue = new ArrayDeque<>();

    /**
     * One deadline.
     *
     * @param attempt the wait that it applies to; it is ignored once the connection has moved on
     */
    private record Entry(Connection connection, int attempt, long due) {}

    /** @param onExpiry called for each connection that is still waiting at its deadline */
    Deadlines(LongSupplier timeoutNanos, Consumer<Connection> onExpiry) {
        this.timeout = timeoutNanos;
        this.onExpiry = onExpiry;
    }

    void add(Connection connection, int attempt, long now) {
        queue.add(new Entry(connection, attempt, now + timeout.getAsLong()));
    }

    /** Fires the expired deadlines and removes obsolete entries from the head of the queue. */
    void expire(long now) {
        for (Entry head = queue.peek(); head != null; head = queue.peek()) {
            boolean waiting = head.connection().isAtAttempt(head.attempt());
            if (waiting && head.due() - now > 0) {
                return;
            }
            queue.remove();
            if (waiting) {
                onExpiry.accept(head.connection());
            }
        }
    }

    /** Removes all obsolete entries. Without this, one slow connection would retain every entry behind it. */
    void purge() {
        queue.removeIf(entry -> !entry.connection().isAtAttempt(entry.attempt()));
    }

    /** Returns the nanoseconds until the next deadline, at most {@code otherwise}. */
    long untilNext(long now, long otherwise) {
        Entry head = queue.peek();
        return head == null ? otherwise : Math.clamp(head.due() - now, 0, otherwise);
    }
}
