package dev.vt.control.transport.machineapi;

import org.jspecify.annotations.Nullable;

/**
 * Whether a plan is news to the node of one stream; used by its outlet's thread.
 *
 * <p>A plan may hold more than its cursor says, and a node ignores a cursor that it has had, from whichever server. So content counts as
 * told only when it went with a new cursor that is as high as everything in it.
 *
 * @param <T> all of a plan but its name, cursor and time
 */
final class SentPlans<T> {
    private @Nullable T content;
    private long sentCursor;
    private long neededCursor;

    /** @param nodeCursor of the plan that the node had when it said hello */
    SentPlans(long nodeCursor) {
        this.sentCursor = nodeCursor;
    }

    /**
     * True if it is to be sent, which the caller then does.
     *
     * @param cursor the newest event before the content was read
     * @param head the newest event after that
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
