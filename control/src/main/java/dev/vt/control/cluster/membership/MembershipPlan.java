package dev.vt.control.cluster.membership;

import dev.vt.control.cluster.config.section.RaftSection;
import dev.vt.control.cluster.membership.Servers.Server;
import dev.vt.eventlog.raft.Membership;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the next change to the Raft group, from the leader's view of the group and the server records. Pure.
 *
 * @param seen the current group
 * @param servers the server records, ordered by id
 * @param lag the number of entries that each member lacks
 * @param silence the time since each member last responded to the leader
 * @param up how long each member has been continuously reachable, counted from the leader's election
 * @param unfit the servers that cannot lead, because their disk is full or their state has diverged
 * @param self the leader's id
 */
record MembershipPlan(
        Membership seen,
        Map<String, Server> servers,
        Map<String, Long> lag,
        Map<String, Duration> silence,
        Map<String, Duration> up,
        Set<String> unfit,
        String self,
        RaftSection config) {
    private static final int MIN_REDUNDANT_VOTERS = 3;

    /** One change to the group. */
    sealed interface Step {
        record Add(String id, String address) implements Step {}

        record Promote(String id) implements Step {}

        record Demote(String id) implements Step {}

        record Remove(String id) implements Step {}

        /** Transfers leadership, to the preferred region or before the leader is demoted or removed. */
        record HandOver(String to) implements Step {}
    }

    /** Returns the most urgent change, or empty if none is needed or none is safe now. */
    Optional<Step> next() {
        return removal()
                .or(this::addition)
                .or(this::demotion)
                .or(this::promotion)
                .or(this::preferredLeader);
    }

    /**
     * Demotes a failed voter. It stays a member, so it can return at any time. One of three voters is demoted only if an
     * observer can replace it, because two voters survive no failure either.
     */
    Optional<Step> afterFailure(String id) {
        return seen.voters().size() > MIN_REDUNDANT_VOTERS || bestObserver().isPresent()
                ? withoutVote(id, new Step.Demote(id))
                : Optional.empty();
    }

    private Optional<Step> removal() {
        return seen.members().stream()
                .filter(member -> !servers.containsKey(member.id()))
                .flatMap(member -> (member.voter()
                                ? withoutVote(member.id(), new Step.Remove(member.id()))
                                : Optional.<Step>of(new Step.Remove(member.id())))
                        .stream())
                .findFirst();
    }

    private Optional<Step> addition() {
        return servers.values().stream()
                .filter(server -> seen.find(server.id()).isEmpty())
                .flatMap(server -> server.addresses().stream()
                        .<Step>map(addresses -> new Step.Add(server.id(), addresses.raftAddress())))
                .findFirst();
    }

    /**
     * Demotes ineligible voters first. Of surplus voters it prefers unreachable ones, then those that share a zone,
     * then the highest id, and the leader last.
     */
    private Optional<Step> demotion() {
        List<String> voters = seen.voters().stream()
                .map(Membership.Member::id)
                .filter(servers::containsKey)
                .toList();
        Optional<Step> unwanted = voters.stream()
                .filter(id -> !isEligible(id))
                .flatMap(id -> withoutVote(id, new Step.Demote(id)).stream())
                .findFirst();
        if (unwanted.isPresent() || seen.voters().size() <= config.desiredVoters()) {
            return unwanted;
        }
        return voters.stream()
                .sorted(Comparator.comparing((String id) -> id.equals(self))
                        .thenComparing(this::reaches)
                        .thenComparing(id -> !sharesZone(id))
                        .thenComparing(Comparator.reverseOrder()))
                .flatMap(id -> withoutVote(id, new Step.Demote(id)).stream())
                .findFirst();
    }

    private Optional<Step> promotion() {
        return seen.voters().size() >= config.desiredVoters()
                ? Optional.empty()
                : bestObserver().map(Step.Promote::new);
    }

    /** Prefers an observer in a zone that has no voter, then the lowest lag, then the lowest id. */
    private Optional<String> bestObserver() {
        return seen.members().stream()
                .filter(member -> !member.voter() && isEligible(member.id()) && reaches(member.id()))
                .map(Membership.Member::id)
                .filter(this::isSettled)
                .min(Comparator.<String, Boolean>comparing(id -> !addsZone(id))
                        .thenComparing(lag::get)
                        .thenComparing(Comparator.naturalOrder()));
    }

    /** Moves the leadership to the preferred region. */
    private Optional<Step> preferredLeader() {
        if (config.leaderRegion().isEmpty() || isInLeaderRegion(self)) {
            return Optional.empty();
        }
        return successor(seen.voters().stream()
                        .map(Membership.Member::id)
                        .filter(id -> isInLeaderRegion(id) && isSettled(id) && !unfit.contains(id))
                        .toList())
                .map(Step.HandOver::new);
    }

    private boolean isInLeaderRegion(String id) {
        Server server = servers.get(id);
        return server != null && server.region().equals(config.leaderRegion());
    }

    /** Returns whether the server has been reachable for long enough, and has caught up. */
    private boolean isSettled(String id) {
        return up.getOrDefault(id, Duration.ZERO).compareTo(config.promoteAfterUp()) >= 0
                && lag.getOrDefault(id, Long.MAX_VALUE) <= config.promoteMaxLag();
    }

    /** Returns whether the server has a zone that no voter is in. */
    private boolean addsZone(String id) {
        String zone = zone(id);
        return !zone.isEmpty()
                && seen.voters().stream().noneMatch(voter -> zone(voter.id()).equals(zone));
    }

    /** Returns whether another voter is in the server's zone. */
    private boolean sharesZone(String id) {
        String zone = zone(id);
        return !zone.isEmpty()
                && seen.voters().stream()
                        .anyMatch(voter ->
                                !voter.id().equals(id) && zone(voter.id()).equals(zone));
    }

    private String zone(String id) {
        Server server = servers.get(id);
        return server == null ? "" : server.zone();
    }

    /**
     * Returns a step that removes a vote, unless the reachable voters would no longer be a majority of the remaining
     * ones.
     */
    private Optional<Step> withoutVote(String id, Step step) {
        List<String> left = seen.voters().stream()
                .map(Membership.Member::id)
                .filter(voter -> !voter.equals(id))
                .toList();
        if (left.stream().filter(this::reaches).count() * 2 <= left.size()) {
            return Optional.empty();
        }
        return id.equals(self) ? successor(left).map(Step.HandOver::new) : Optional.of(step);
    }

    /** Returns the reachable, eligible voter with the lowest lag. */
    private Optional<String> successor(List<String> voters) {
        return voters.stream()
                .filter(voter -> reaches(voter) && isEligible(voter))
                .min(Comparator.<String, Long>comparing(voter -> lag.getOrDefault(voter, Long.MAX_VALUE))
                        .thenComparing(Comparator.naturalOrder()));
    }

    private boolean isEligible(String id) {
        Server server = servers.get(id);
        return server != null && server.eligible();
    }

    private boolean reaches(String id) {
        return id.equals(self) || MembershipController.isReachable(id, silence);
    }

    /** Returns whether there are fewer eligible servers than desired voters. */
    boolean hasTooFew() {
        return seen.voters().size() < config.desiredVoters()
                && servers.values().stream().filter(Server::eligible).count() < config.desiredVoters();
    }
}
