package dev.vt.control.storage.backuppolicy;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A backup of any kind, in any state.
 *
 * @param at when it was requested
 * @param restorable whether it succeeded and has not expired
 * @param failure why it failed
 */
public record Attempt(
        String backupId,
        RunStatus status,
        Instant at,
        boolean restorable,
        @Nullable String failure) {}
