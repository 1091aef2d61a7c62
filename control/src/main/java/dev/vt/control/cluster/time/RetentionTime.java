package dev.vt.control.cluster.time;

import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.StateReader;
import java.time.Clock;
import java.time.Instant;

/** The time against which everything that deletes by age must compare. It does not advance while a jump is unconfirmed. */
public final class RetentionTime {
    private RetentionTime() {}

    public static Instant now(ServerContext context) {
        return now(context.state(), context.clock());
    }

    public static Instant now(StateReader state, Clock clock) {
        Instant now = clock.instant();
        if (!(clock instanceof GuardedClock)) {
            return now;
        }
        ClockState known = state.read(ClockState::read);
        // The second test covers a jump that the leader has not recorded yet.
        boolean held = known.hold().isPresent() || known.isFarBehind(now);
        return held && known.lastTrusted().isBefore(now) ? known.lastTrusted() : now;
    }
}
