package dev.vt.control.framework.overview;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Work that was accepted and has not ended.
 *
 * @param action what it does, in snake case, such as {@code rollback} or {@code migrate}
 * @param queued whether it has yet to start
 * @param detail its current step, or what it waits for
 * @param command the {@code vt} command that shows more, without target flags
 */
public record RunningOperation(
        String id,
        Kind kind,
        String action,
        Subject subject,
        boolean queued,
        @Nullable String detail,
        Instant createdAt,
        String command) {
    /** The type of the resource that records the work. */
    public enum Kind {
        DEPLOY,
        TASK,
        VM_OPERATION,
        MOVE,
        SNAPSHOT,
        BACKUP,
        RESTORE,
        SITE_JOB,
        SITE_UPDATE_RUN
    }
}
