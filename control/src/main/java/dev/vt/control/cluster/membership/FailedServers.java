package dev.vt.control.cluster.membership;

import dev.vt.control.cluster.membership.Servers.Server;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/** Selects a voter that has been unreachable for long enough to lose its vote. Pure. */
final class FailedServers {
    private FailedServers() {}

    /**
     * Returns the longest-unreachable voter whose demotion keeps a quorum. It returns one at a time, so that each
     * decision sees the previous demotion.
     *
     * @param silence the time since each member last responded to the leader, counted from the election at the
     *     earliest; a server without an entry is not yet a member
     */
    static Optional<Server> next(ServerDecider.Facts facts, Map<String, Duration> silence, Duration limit) {
        return facts.live().stream()
                .filter(server -> facts.voters().contains(server.id()))
                .filter(server -> !server.id().equals(facts.leader()))
                .filter(server -> since(server, silence).compareTo(limit) >= 0)
                .filter(server -> !isInSilentRegion(server, facts))
                .filter(server -> !ServerDecider.losesQuorum(server, facts))
                .max(Comparator.<Server, Duration>comparing(server -> since(server, silence))
                        .thenComparing(Server::id));
    }

    /** A vote that moved away from a region that is cut off would not return with it. */
    private static boolean isInSilentRegion(Server server, ServerDecider.Facts facts) {
        return !server.region().isEmpty()
                && facts.live().stream()
                        .noneMatch(other -> other.region().equals(server.region())
                                && facts.reachable().contains(other.id()));
    }

    private static Duration since(Server server, Map<String, Duration> silence) {
        return silence.getOrDefault(server.id(), Duration.ZERO);
    }
}
