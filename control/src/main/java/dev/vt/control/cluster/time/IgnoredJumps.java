package dev.vt.control.cluster.time;

import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Shares the jump that each server's {@link GuardedClock} is ignoring, as a side record. */
final class IgnoredJumps {
    private static final String KIND = "clock_jump";

    private record Stored(Instant from, Instant to) {}

    private IgnoredJumps() {}

    static Optional<GuardedClock.Jump> of(StateReader state, String serverId) {
        return state.side(KIND, serverId)
                .map(record -> RecordJson.read(Json.parse(record.content()), Stored.class))
                .map(stored -> new GuardedClock.Jump(stored.from(), Duration.between(stored.from(), stored.to())));
    }

    static SideOperation set(String serverId, Optional<GuardedClock.Jump> jump) {
        if (jump.isEmpty()) {
            return new SideOperation.Delete(KIND, serverId);
        }
        Stored stored =
                new Stored(jump.get().at(), jump.get().at().plus(jump.get().size()));
        return new SideOperation.Put(
                KIND, serverId, Json.bytes(RecordJson.write(stored)), jump.get().acceptedAt());
    }
}
