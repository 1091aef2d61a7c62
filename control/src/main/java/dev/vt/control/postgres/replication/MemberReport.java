package dev.vt.control.postgres.replication;

import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a member is doing. Durations are by its own clock.
 *
 * @param assignment the newest state that it has stored and applied
 * @param unchangedFor since it last applied an assignment, or started or stopped its server
 * @param peerSilentFor since the other member last answered its ping
 * @param lagBytes null unless it is a primary to which the standby is connected
 */
public record MemberReport(
        Replication assignment,
        Set<Fact> facts,
        Duration unchangedFor,
        Duration peerSilentFor,
        @Nullable Long lagBytes) {
    /** Something that is true of a member. */
    public enum Fact {
        /** It has no server process. */
        STOPPED,
        /** It listens on the standby's port. */
        FOLLOWING,
        /** It is a standby that answers queries. */
        READABLE,
        /** It is a primary that answers queries. */
        SERVING,
        /** The other member has answered a ping in this epoch. */
        CONTACTED,
        /** Commits wait for the standby, which has all earlier ones. */
        SYNCED,
        /** It has deleted WAL that the standby needs. */
        SLOT_LOST,
        /** It still retains WAL for the standby of an earlier epoch. */
        OLD_SLOT
    }

    public MemberReport {
        facts = Set.copyOf(facts);
    }

    public boolean is(Fact fact) {
        return facts.contains(fact);
    }
}
