package dev.vt.control.postgres.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.postgres.replication.FailoverPlanner.Member;
import dev.vt.control.postgres.replication.MemberReport.Fact;
import dev.vt.control.postgres.replication.Replication.Stage;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FailoverPlannerTest {
    private static final int SCHEDULES = 1000;
    private static final Replication IN_SYNC = new Replication(5, 2, Stage.IN_SYNC, "a", "b");
    private static final Member SILENT = new Member(null, false, false, true);

    private static Member member(Replication state, int peerSilentSeconds, Fact... facts) {
        return new Member(
                new MemberReport(state, Set.of(facts), Duration.ZERO, Duration.ofSeconds(peerSilentSeconds), 0L),
                false,
                false,
                true);
    }

    private static Member outdated(Member member) {
        return new Member(member.report(), true, false, true);
    }

    private static Replication next(Replication state, Member primary, Member standby) {
        return FailoverPlanner.plan(state, primary, standby, true)
                .map(FailoverPlanner.Step::next)
                .orElse(state);
    }

    @Test
    void noScheduleLosesACommitOrHasTwoPrimaries() {
        simulate(50);
    }

    @Test
    @Tag("matrix")
    void norDoesAnyOfAThousand() {
        simulate(SCHEDULES);
    }

    private static void simulate(int schedules) {
        Set<Stage> visited = EnumSet.of(Stage.SINGLE);
        for (int seed = 0; seed < schedules; seed++) {
            SimulatedPair pair = new SimulatedPair(seed, SimulatedPair.Bug.NONE);
            assertThat(pair.run()).as("seed %d", seed).isEmpty();
            visited.addAll(pair.visited);
        }
        assertThat(visited).contains(Stage.values());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void theSchedulesCatchAPlantedBug(SimulatedPair.Bug bug) {
        assertThat(IntStream.range(0, SCHEDULES)
                        .mapToObj(seed -> new SimulatedPair(seed, bug).run().orElse(""))
                        .filter(violation -> violation.matches("(two primaries|a lost commit).*"))
                        .findFirst())
                .isPresent();
    }

    @Test
    void aPrimaryThatTheStandbyReachesOrThatIsRestartingIsLeftAlone() {
        assertThat(next(IN_SYNC, SILENT, member(IN_SYNC, 1, Fact.FOLLOWING))).isEqualTo(IN_SYNC);
        Member alone = member(IN_SYNC, 10, Fact.FOLLOWING);
        assertThat(next(IN_SYNC, new Member(null, false, true, true), alone)).isEqualTo(IN_SYNC);
        assertThat(next(IN_SYNC, SILENT, alone).stage()).isEqualTo(Stage.FAILING_OVER);
    }

    @Test
    void aBusyPrimaryKeepsAStandbyThatReachesItUntilItsLeaseIsAtRisk() {
        Member busy = member(IN_SYNC, 7, Fact.SERVING);
        Member connected = member(IN_SYNC, 1, Fact.FOLLOWING);
        Replication released = IN_SYNC.in(Stage.CATCHING_UP);
        assertThat(next(IN_SYNC, busy, connected)).isEqualTo(IN_SYNC);
        assertThat(next(IN_SYNC, busy, member(IN_SYNC, 5, Fact.FOLLOWING))).isEqualTo(released);
        assertThat(next(IN_SYNC, busy, SILENT)).isEqualTo(released);
        assertThat(next(IN_SYNC, member(IN_SYNC, 9, Fact.SERVING), connected)).isEqualTo(released);
    }

    @Test
    void aLateReportDoesNotTurnASwitchoverIntoAFailover() {
        Replication switching = IN_SYNC.in(Stage.SWITCHING);
        assertThat(next(switching, SILENT, member(switching, 10, Fact.FOLLOWING)))
                .isEqualTo(switching);
        assertThat(next(switching, SILENT, member(switching, 20, Fact.FOLLOWING))
                        .stage())
                .isEqualTo(Stage.FAILING_OVER);
    }

    @Test
    void anUpdateRestartsTheStandbyBeforeItSwitchesOver() {
        Member primary = outdated(member(IN_SYNC, 0, Fact.SERVING));
        Member standby = member(IN_SYNC, 0, Fact.FOLLOWING);
        assertThat(next(IN_SYNC, primary, outdated(standby)).stage()).isEqualTo(Stage.CATCHING_UP);
        assertThat(next(IN_SYNC, primary, standby).stage()).isEqualTo(Stage.SWITCHING);
    }

    @Test
    void aPromotionIsRevertedOnlyIfTheNewPrimaryCannotHaveCommitted() {
        Replication promoting = IN_SYNC.promoted();
        Member stopped = new Member(
                new MemberReport(promoting, Set.of(Fact.STOPPED), Duration.ofMinutes(1), Duration.ZERO, null),
                false,
                false,
                true);
        assertThat(next(promoting, SILENT, stopped).primary()).isEqualTo("a");
        assertThat(next(promoting, member(promoting, 0), stopped)).isEqualTo(promoting);
        assertThat(next(promoting, new Member(null, false, false, false), stopped))
                .isEqualTo(promoting);
    }

    @Test
    void aStandbyIsRemovedOnlyWhileThePrimaryServes() {
        assertThat(FailoverPlanner.plan(IN_SYNC, SILENT, SILENT, false)).isEmpty();
        assertThat(FailoverPlanner.plan(IN_SYNC, member(IN_SYNC, 0, Fact.SERVING), SILENT, false)
                        .orElseThrow()
                        .next()
                        .members())
                .containsExactly("a");
    }

    @Test
    void aStandbyThatMissedWalIsCopiedAgainWhenItReturns() {
        Replication behind = IN_SYNC.in(Stage.CATCHING_UP);
        Member primary = member(behind, 99, Fact.SERVING, Fact.SLOT_LOST);
        assertThat(next(behind, primary, SILENT)).isEqualTo(behind);
        assertThat(next(behind, primary, member(behind, 0, Fact.CONTACTED)).epoch())
                .isEqualTo(3);
    }

    @Test
    void aRestoredLogAdoptsTheNewestStateOfBothMembers() {
        Replication later = IN_SYNC.promoted();
        assertThat(next(IN_SYNC, member(IN_SYNC, 99, Fact.STOPPED), member(later, 0, Fact.SERVING)))
                .isEqualTo(later);
        assertThat(next(IN_SYNC, member(later, 0), SILENT)).isEqualTo(IN_SYNC);
    }
}
