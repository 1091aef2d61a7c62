package dev.vt.control.cluster.membership;

import dev.vt.control.cluster.membership.Servers.Server;
import dev.vt.eventlog.NewEvent;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides operators' membership commands. Pure. An accepted command only records the desired state, which
 * {@link MembershipController} applies one change at a time. Pending demotions and removals count as done, so that two
 * requests that are each safe cannot together lose the quorum.
 */
final class ServerDecider {
    /** A membership command. */
    enum Command {
        /** Makes the server eligible to vote. */
        PROMOTE,
        /** Makes the server ineligible to vote. */
        DEMOTE,
        /** Removes the server at an operator's request. */
        REMOVE,
        /** Removes the server at its own request, after it transfers leadership. */
        LEAVE
    }

    /**
     * The state of the Raft group.
     *
     * @param raft false in direct mode, which has no voting
     * @param live all servers that have not left
     * @param voters the ids of the current voters; in direct mode, the leader
     * @param reachable the ids of the leader and the servers that respond to it
     * @param leader the leader's id
     * @param lag the number of committed entries that each other member lacks; absent if unknown
     */
    record Facts(
            boolean raft,
            List<Server> live,
            Set<String> voters,
            Set<String> reachable,
            String leader,
            Map<String, Long> lag) {
        Facts {
            lag = Map.copyOf(lag);
            live = List.copyOf(live);
            voters = Set.copyOf(voters);
            reachable = Set.copyOf(reachable);
        }
    }

    /** The maximum lag, in entries, of a server that leadership can be transferred to. */
    static final long CAUGHT_UP = 1000;

    private ServerDecider() {}

    static Decision<NewEvent> decide(Server server, Command command, Facts facts) {
        return switch (command) {
            case PROMOTE -> !facts.raft() ? direct() : eligible(server, true);
            case DEMOTE -> {
                if (!facts.raft()) {
                    yield direct();
                }
                yield server.eligible() && losesQuorum(server, facts) ? unsafe() : eligible(server, false);
            }
            case REMOVE ->
                losesQuorum(server, facts) ? unsafe() : Decision.accept(Servers.left(server.id(), "removed"));
            case LEAVE -> losesQuorum(server, facts) ? unsafe() : Decision.accept(Servers.left(server.id(), "left"));
        };
    }

    /** A zone can be set at any time, because it only affects the order of future promotions and demotions. */
    static Decision<NewEvent> zone(Server server, String zone) {
        return server.zone().equals(zone) ? Decision.unchanged() : Decision.accept(Servers.zone(server.id(), zone));
    }

    /**
     * Decides a leadership transfer, and returns the new leader's id. A lagging target is refused, because writes would
     * stall while it catches up.
     */
    static Decision<String> transfer(Server server, Facts facts) {
        if (!facts.raft()) {
            return Decision.refuse(
                    ErrorCode.NOT_SUPPORTED,
                    "leadership cannot be transferred in direct mode, where a database lock determines the leader");
        }
        if (server.id().equals(facts.leader())) {
            return Decision.unchanged();
        }
        if (!facts.voters().contains(server.id()) || !server.eligible()) {
            return Decision.refuse(ErrorCode.SERVER_NOT_VOTER, "only a voter can become the leader");
        }
        if (!facts.reachable().contains(server.id())) {
            return Decision.refuse(ErrorCode.SERVER_LAGGING, "the server is not responding to the leader");
        }
        long lag = facts.lag().getOrDefault(server.id(), Long.MAX_VALUE);
        return lag > CAUGHT_UP
                ? Decision.refuse(
                        ErrorCode.SERVER_LAGGING, "the server lags by more than " + CAUGHT_UP + " log entries")
                : Decision.accept(server.id());
    }

    /** Returns whether, without this server, the reachable voters would not be a majority of the remaining voters. */
    static boolean losesQuorum(Server server, Facts facts) {
        if (!facts.voters().contains(server.id())) {
            return false;
        }
        List<String> left = facts.live().stream()
                .filter(Server::eligible)
                .map(Server::id)
                .filter(facts.voters()::contains)
                .filter(id -> !id.equals(server.id()))
                .toList();
        long reachable = left.stream().filter(facts.reachable()::contains).count();
        return reachable * 2 <= left.size();
    }

    private static Decision<NewEvent> eligible(Server server, boolean eligible) {
        return server.eligible() == eligible
                ? Decision.unchanged()
                : Decision.accept(Servers.eligibility(server.id(), eligible));
    }

    private static Decision<NewEvent> unsafe() {
        return Decision.refuse(ErrorCode.QUORUM_UNSAFE, "the remaining reachable voters would not form a quorum");
    }

    private static Decision<NewEvent> direct() {
        return Decision.refuse(ErrorCode.NOT_SUPPORTED, "servers do not vote in direct mode");
    }
}
