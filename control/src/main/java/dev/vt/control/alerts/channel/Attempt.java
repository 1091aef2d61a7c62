package dev.vt.control.alerts.channel;

import dev.vt.control.framework.json.Schema.Doc;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** One attempt to deliver to a channel. */
public record Attempt(
        Instant at,

        @Doc("Why it failed. Absent if the destination accepted the message.") @Nullable
        String error) {}
