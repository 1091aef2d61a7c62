package dev.vt.eventlog;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A replicated record that is not an event. The content may be ciphertext or a hash; it never appears in
 * {@link #toString}.
 *
 * @param version starts at 1 and increases with each put
 * @param expiresAt the record is removed once log time has passed this; a reader that must be exact compares it with
 *     its own clock
 */
public record SideRecord(
        String kind,
        String key,
        int version,
        byte[] content,
        @Nullable Instant expiresAt) {
    /** An expired record can be read until it is removed, but has version 0 in a precondition. */
    public boolean isExpiredAt(Instant time) {
        return expiresAt != null && !expiresAt.isAfter(time);
    }

    @Override
    public String toString() {
        return "SideRecord[kind=" + kind + ", key=" + key + ", version=" + version + "]";
    }
}
