package dev.vt.eventlog.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.eventlog.Actor;
import dev.vt.eventlog.AppendResult;
import dev.vt.eventlog.Batch;
import dev.vt.eventlog.apply.PreparedBatch;
import dev.vt.eventlog.store.LogPosition;
import dev.vt.testkit.log.Shop;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a speculative result is reported only if the entry follows the predecessor that it assumed. */
class ProposalTest {
    private static final LogPosition FIRST = new LogPosition(1, 10);
    private static final LogPosition SECOND = new LogPosition(1, 11);
    private static final LogPosition THIRD = new LogPosition(1, 12);
    private static final LogPosition ANOTHERS = new LogPosition(2, 11);
    private static final AppendResult ANSWER = new AppendResult.Applied(7, 7);

    private final Proposal first = proposal("a");
    private final Proposal second = proposal("b");

    @Test
    void anEntryRightBehindWhatWasAppliedIsCertain() {
        assertThat(first.speculate(null, FIRST, List.of(ANSWER)))
                .as("not committed")
                .isFalse();
        assertThat(first.commit(SECOND, FIRST)).isTrue();
        first.acknowledge();
        assertThat(first.submissions().getFirst().answer()).isCompletedWithValue(ANSWER);
    }

    @Test
    void theMajorityMayBeFaster() {
        assertThat(first.commit(SECOND, FIRST)).isFalse();
        assertThat(first.speculate(null, FIRST, List.of(ANSWER))).isTrue();
    }

    @Test
    void theFirstEntryOfAllHasNothingBeforeIt() {
        assertThat(first.speculate(null, null, List.of(ANSWER))).isFalse();
        assertThat(first.commit(FIRST, null)).isTrue();
    }

    @Test
    void anotherServersEntryBetweenMakesAllBehindItUncertain() {
        first.speculate(null, FIRST, List.of(ANSWER));
        second.speculate(first, FIRST, List.of(ANSWER));
        assertThat(first.commit(THIRD, ANOTHERS)).isFalse();
        assertThat(second.commit(new LogPosition(3, 13), THIRD))
                .as("right behind the first, which was found with another state")
                .isFalse();
    }

    @Test
    void anEntryThatWasLostMakesThoseBehindItUncertain() {
        first.speculate(null, FIRST, List.of(ANSWER));
        second.speculate(first, FIRST, List.of(ANSWER));
        assertThat(second.commit(SECOND, FIRST)).isFalse();
    }

    @Test
    void entriesUnderWayFollowEachOther() {
        first.speculate(null, FIRST, List.of(ANSWER));
        second.speculate(first, FIRST, List.of(ANSWER));
        assertThat(first.commit(SECOND, FIRST)).isTrue();
        assertThat(second.commit(THIRD, SECOND)).isTrue();
    }

    /** The log would then contradict the results that callers received. */
    @Test
    void applyMustMatchTheEarlyAnswer() {
        Submission told = first.submissions().getFirst();
        told.answer().complete(ANSWER);
        told.applied(ANSWER);
        assertThatThrownBy(() -> told.applied(new AppendResult.Applied(8, 8)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("bat_a");
        Submission gaveUp = second.submissions().getFirst();
        gaveUp.unknown("no answer in time");
        gaveUp.applied(ANSWER);
    }

    private static Proposal proposal(String id) {
        return new Proposal(List.of(new Submission(PreparedBatch.of(
                new Batch(
                        "bat_" + id,
                        Instant.EPOCH,
                        Actor.system("test"),
                        "req_1",
                        null,
                        List.of(),
                        List.of(Shop.created("prj_" + id, "a")),
                        List.of()),
                Shop.SCHEMAS))));
    }
}
