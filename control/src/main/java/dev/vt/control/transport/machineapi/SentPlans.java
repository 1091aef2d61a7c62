package dev.vt.control.transport.machineapi;

import org.jspecify.annotations.Nullable;

/**
 * Decides whether a plan must be sent on one node's stream. Used only by the stream's sender thread.
 *
 * <p>A plan may be newer than its cursor, and a node ignores a cursor that it has already seen from any server. Content
 * therefore counts as delivered only once it was sent with a new cursor that covers all of it.
 *
 * @param <T> a plan without its id, cursor and timestamp
 */
final class SentPlans<T> {
    private @Nullable T content;
    private long sentCursor;
    private long neededCursor;

    /** @param nodeCursor the cursor that the node reported in its hello */
    SentPlans(long nodeCursor) {
        this.sentCursor = nodeCursor;
    }

    /**
     * Returns true if the content must be sent, and assumes that the caller sends it.
     *
     * @param cursor the newest event before the content was read
     * @param head the newest event after it was read
     */
    boolean offer(T now, long cursor, long head) {
        if (!now.equals(content)) {
            content = now;
            neededCursor = Math.max(head, sentCursor + 1);
        } else if (sentCursor >= neededCursor || cursor < neededCursor) {
            return false;
        }
        sentCursor = Math.max(sentCursor, cursor);
        return true;
    }
}
