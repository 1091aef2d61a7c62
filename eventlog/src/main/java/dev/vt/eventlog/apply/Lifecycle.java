package dev.vt.eventlog.apply;

import dev.vt.eventlog.StoredEvent;
import java.util.Set;

/**
 * Decides whether an aggregate is alive after an event, for the {@code alive} and {@code no_children} preconditions. An
 * aggregate is alive from its first event to the first one that ends it. Later events (a late status report, shredded
 * material) do not revive it; only {@code undeleted} does.
 */
public final class Lifecycle {
    private static final Set<String> ENDS =
            Set.of("deleted", "removed", "revoked", "pruned", "left", "ended", "finished", "consumed");

    private Lifecycle() {}

    public static boolean aliveAfter(boolean aliveBefore, StoredEvent event) {
        String verb = event.type().substring(event.type().indexOf('.') + 1);
        if (verb.equals("undeleted")) {
            return true;
        }
        if (ENDS.contains(verb)) {
            return false;
        }
        // A stopped instance never restarts, and has no separate deletion event.
        if (event.type().equals("instance.status_changed")
                && event.payload().path("status").asText().equals("stopped")) {
            return false;
        }
        return event.aggregateSeq() == 1 || aliveBefore;
    }
}
