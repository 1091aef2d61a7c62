package dev.vt.eventlog;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A change to a side record, which is replicated but is not an event. */
public sealed interface SideOperation {
    /**
     * Inserts or replaces a record, and increments its version, which is 0 when absent. {@code expiresAt} is compared
     * with log time.
     */
    record Put(
            String kind,
            String key,
            byte[] content,
            @Nullable Instant expiresAt) implements SideOperation {}

    record Delete(String kind, String key) implements SideOperation {}
}
