package dev.vt.control.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.cluster.config.section.RaftSection;
import dev.vt.control.cluster.membership.MembershipPlan.Step;
import dev.vt.control.cluster.membership.Servers.Server;
import dev.vt.eventlog.raft.Membership;
import dev.vt.eventlog.raft.Membership.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the choice of the next membership change. The leader is a. */
class MembershipPlanTest {
    private final List<Member> members = new ArrayList<>();
    private final List<Server> known = new ArrayList<>();
    private final Map<String, Long> lag = new HashMap<>();
    private final Map<String, Duration> silence = new HashMap<>();
    private final Map<String, Duration> up = new HashMap<>();

    private void member(String id, boolean voter) {
        members.add(new Member(id, address(id), voter));
        if (!id.equals("a")) {
            lag.put(id, 0L);
            silence.put(id, Duration.ZERO);
            up.put(id, Duration.ofSeconds(30));
        }
    }

    private final Set<String> without = new HashSet<>();
    private final Map<String, String> zones = new HashMap<>();
    private final Map<String, String> regions = new HashMap<>();
    private final Set<String> unfit = new HashSet<>();
    private String leaderRegion = "";

    private void known(String... ids) {
        for (String id : ids) {
            known.add(new Server(
                    id,
                    1,
                    id,
                    false,
                    !without.contains(id),
                    "online",
                    "",
                    zones.getOrDefault(id, ""),
                    regions.getOrDefault(id, ""),
                    ServerAddresses.parse(
                            List.of("https://h-" + id + ":1", "grpc://h-" + id + ":2", "raft://" + address(id)))));
        }
    }

    private static String address(String id) {
        return "h-" + id + ":3";
    }

    private MembershipPlan plan(int desiredVoters) {
        Map<String, Server> byId = new TreeMap<>();
        known.forEach(server -> byId.put(server.id(), server));
        return new MembershipPlan(new Membership(members), byId, lag, silence, up, unfit, "a", config(desiredVoters));
    }

    private RaftSection config(int desiredVoters) {
        RaftSection all = ClusterConfig.DEFAULT.raft();
        return new RaftSection(
                desiredVoters,
                all.compareEvery(),
                all.promoteAfterUp(),
                all.promoteMaxLag(),
                all.removeFailedAfter(),
                all.transferWithin(),
                all.noLeaderWait(),
                all.electionTimeoutMin(),
                all.electionTimeoutMax(),
                all.heartbeat(),
                all.snapshotEntries(),
                all.snapshotLog(),
                all.keptEntries(),
                all.regionMargin(),
                leaderRegion);
    }

    private Optional<Step> next(int desiredVoters) {
        return plan(desiredVoters).next();
    }

    @Test
    void theLeadershipMovesToASettledVoterOfThePreferredRegion() {
        regions.putAll(Map.of("a", "fra", "b", "iad", "c", "lon"));
        List.of("a", "b", "c").forEach(id -> member(id, true));
        known("a", "b", "c");
        assertThat(plan(3).next()).isEmpty();

        leaderRegion = "fra";
        assertThat(plan(3).next()).isEmpty();

        leaderRegion = "lon";
        assertThat(plan(3).next()).contains(new Step.HandOver("c"));

        unfit.add("c");
        assertThat(plan(3).next()).isEmpty();

        unfit.clear();
        up.put("c", Duration.ofSeconds(5));
        assertThat(plan(3).next()).isEmpty();
    }

    @Test
    void joinedServersAreAddedOneAtATime() {
        member("a", true);
        known("a", "b", "c");
        assertThat(next(3)).contains(new Step.Add("b", "h-b:3"));
    }

    @Test
    void theObserverWithTheLeastLagGetsAVote() {
        member("a", true);
        member("b", false);
        member("c", false);
        known("a", "b", "c");
        lag.put("b", 500L);
        lag.put("c", 3L);
        assertThat(next(3)).contains(new Step.Promote("c"));
        assertThat(next(1)).as("there are enough").isEmpty();
    }

    @Test
    void aLaggingOrSilentObserverIsNotPromoted() {
        member("a", true);
        member("b", false);
        member("c", false);
        known("a", "b", "c");
        lag.put("b", 1001L);
        silence.put("c", Duration.ofMinutes(1));
        assertThat(next(3)).isEmpty();
    }

    @Test
    void aRecentlyStartedObserverIsNotPromotedYet() {
        member("a", true);
        member("b", false);
        known("a", "b");
        up.put("b", Duration.ofSeconds(29));
        assertThat(next(3)).isEmpty();
        up.remove("b");
        assertThat(next(3)).as("never seen by this leader").isEmpty();
    }

    @Test
    void tooFewEligibleVotersAreReported() {
        member("a", true);
        member("b", true);
        known("a", "b");
        assertThat(plan(3).hasTooFew()).isTrue();
        assertThat(plan(2).hasTooFew()).isFalse();
        member("c", false);
        known("c");
        assertThat(plan(3).hasTooFew()).as("one waits for its vote").isFalse();
    }

    @Test
    void aServerThatLeftIsRemovedFirst() {
        member("a", true);
        member("b", true);
        member("c", true);
        known("a", "b", "d");
        assertThat(next(3)).contains(new Step.Remove("c"));
    }

    @Test
    void aLeaderThatLeftHandsOver() {
        member("a", true);
        member("b", true);
        member("c", true);
        known("b", "c");
        assertThat(next(3)).contains(new Step.HandOver("b"));
    }

    @Test
    void noRemovalLeavesTheReachableWithoutMajority() {
        member("a", true);
        member("b", true);
        member("c", true);
        known("a", "b");
        silence.put("b", Duration.ofMinutes(1));
        assertThat(next(3)).as("a alone would be left of a and b").isEmpty();
        silence.put("b", Duration.ZERO);
        silence.put("c", Duration.ofMinutes(1));
        assertThat(next(3)).as("the dead one goes").contains(new Step.Remove("c"));
    }

    @Test
    void oneOfThreeVotersLosesItsVoteOnlyToAReplacement() {
        List.of("a", "b", "c").forEach(id -> member(id, true));
        known("a", "b", "c");
        silence.put("c", Duration.ofHours(1));
        assertThat(plan(3).afterFailure("c")).isEmpty();

        member("d", false);
        known("d");
        assertThat(plan(3).afterFailure("c")).contains(new Step.Demote("c"));
    }

    @Test
    void oneOfFiveVotersLosesItsVoteWithoutAReplacement() {
        List.of("a", "b", "c", "d", "e").forEach(id -> member(id, true));
        known("a", "b", "c", "d", "e");
        silence.put("e", Duration.ofHours(1));

        assertThat(plan(5).afterFailure("e")).contains(new Step.Demote("e"));
    }

    @Test
    void anIneligibleVoterIsDemoted() {
        member("a", true);
        member("b", true);
        member("c", true);
        known("a", "b", "c");
        assertThat(next(3)).isEmpty();
        known.clear();
        without.add("b");
        known("a", "b", "c");
        assertThat(next(3)).contains(new Step.Demote("b"));
        silence.put("c", Duration.ofMinutes(1));
        assertThat(next(3)).as("a alone would be left of a and c").isEmpty();
    }

    @Test
    void anIneligibleObserverIsNotPromoted() {
        member("a", true);
        member("b", false);
        without.add("b");
        known("a", "b");
        assertThat(next(3)).isEmpty();
    }

    @Test
    void anIneligibleLeaderHandsOverToAnEligibleVoter() {
        member("a", true);
        member("b", true);
        member("c", true);
        member("d", true);
        without.addAll(List.of("a", "b"));
        known("a", "b", "c", "d");
        lag.put("c", 7L);
        assertThat(next(3)).contains(new Step.HandOver("d"));
    }

    @Test
    void surplusVotersAreDemotedSilentFirstAndLeaderLast() {
        member("a", true);
        member("b", true);
        member("c", true);
        known("a", "b", "c");
        assertThat(next(1)).contains(new Step.Demote("c"));
        silence.put("b", Duration.ofMinutes(1));
        assertThat(next(1)).contains(new Step.Demote("b"));
    }

    @Test
    void aZoneWithoutVoterComesFirstAndLagSecond() {
        zones.putAll(Map.of("a", "x", "b", "x", "c", "y"));
        member("a", true);
        member("b", false);
        member("c", false);
        known("a", "b", "c");
        lag.put("c", 900L);
        assertThat(next(3)).as("y has no voter").contains(new Step.Promote("c"));
        lag.put("c", 1001L);
        assertThat(next(3)).as("c is too far behind for a vote").contains(new Step.Promote("b"));
    }

    @Test
    void aServerWithoutAZoneDoesNotCountAsANewZone() {
        zones.putAll(Map.of("a", "x", "c", "y"));
        member("a", true);
        member("b", false);
        member("c", false);
        known("a", "b", "c");
        lag.put("c", 900L);
        assertThat(next(3)).contains(new Step.Promote("c"));
    }

    @Test
    void surplusVotersThatShareAZoneAreDemotedFirst() {
        zones.putAll(Map.of("a", "x", "b", "y", "c", "y", "d", "z"));
        member("a", true);
        member("b", true);
        member("c", true);
        member("d", true);
        known("a", "b", "c", "d");
        assertThat(next(3)).as("y keeps a vote without c, z none without d").contains(new Step.Demote("c"));
        silence.put("d", Duration.ofMinutes(1));
        assertThat(next(3)).as("the dead before all").contains(new Step.Demote("d"));
    }

    @Test
    void theLeaderStaysThoughItsZoneIsDoubled() {
        zones.putAll(Map.of("a", "x", "b", "x", "c", "y", "d", "z"));
        member("a", true);
        member("b", true);
        member("c", true);
        member("d", true);
        known("a", "b", "c", "d");
        assertThat(next(3)).contains(new Step.Demote("b"));
    }

    @Test
    void theLastVoterStays() {
        member("a", true);
        known("b");
        silence.put("b", Duration.ZERO);
        assertThat(next(3)).as("b is added, a is not removed").contains(new Step.Add("b", "h-b:3"));
    }
}
