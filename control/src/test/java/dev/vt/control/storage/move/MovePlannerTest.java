package dev.vt.control.storage.move;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.storage.move.MovePlanner.Facts;
import dev.vt.control.storage.move.MovePlanner.Next;
import dev.vt.control.storage.move.MovePlanner.Next.Act;
import dev.vt.control.storage.volumebackup.VolumeJobs.Outcome;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MovePlannerTest {
    private static final Outcome RUNS = new Outcome(false, null);
    private static final Outcome DONE = new Outcome(true, null);
    private static final Outcome FAILED = new Outcome(true, "store_unreachable");

    private static Next next(MoveStep step, Outcome job, boolean used, boolean ready) {
        return MovePlanner.next(step, true, new Facts(true, used, job, ready, Duration.ofMinutes(1), true, true));
    }

    @Test
    void eachStepFollowsTheOneBefore() {
        assertThat(next(MoveStep.COPYING, RUNS, true, false)).isEqualTo(Act.WAIT);
        assertThat(next(MoveStep.COPYING, DONE, true, false)).isEqualTo(Act.STOP);
        assertThat(next(MoveStep.STOPPING, DONE, true, false)).isEqualTo(Act.WAIT);
        assertThat(next(MoveStep.STOPPING, DONE, false, false)).isEqualTo(Act.SAVE);
        assertThat(next(MoveStep.SAVING, DONE, false, false)).isEqualTo(Act.RESTORE);
        assertThat(next(MoveStep.RESTORING, DONE, false, false)).isEqualTo(Act.REPLACE);
        assertThat(next(MoveStep.STARTING, DONE, true, false)).isEqualTo(Act.WAIT);
        assertThat(next(MoveStep.STARTING, DONE, true, true)).isEqualTo(Act.FINISH);
    }

    @Test
    void anUnattachedVolumeNeedsOneBackup() {
        Facts facts = new Facts(true, false, DONE, false, Duration.ZERO, true, true);
        assertThat(MovePlanner.next(MoveStep.COPYING, false, facts)).isEqualTo(Act.RESTORE);
    }

    @Test
    void aJobThatFailedEndsIt() {
        Next failed = new Next.Fail("store_unreachable", null);
        assertThat(next(MoveStep.COPYING, FAILED, true, false)).isEqualTo(failed);
        assertThat(next(MoveStep.SAVING, FAILED, false, false)).isEqualTo(failed);
        assertThat(next(MoveStep.RESTORING, FAILED, false, false)).isEqualTo(failed);
    }

    /** What was written between the last backup and the exchange would be lost. */
    @Test
    void aConcurrentChangeOfTheVolumeFailsTheMove() {
        Facts changed = new Facts(false, false, DONE, false, Duration.ZERO, true, true);
        for (MoveStep step : MoveStep.values()) {
            boolean replaced = step == MoveStep.STARTING;
            assertThat(MovePlanner.next(step, true, changed) instanceof Next.Fail)
                    .as(step.word())
                    .isEqualTo(!replaced);
        }
    }

    @Test
    void waitingStepsTimeOut() {
        Facts silent = new Facts(true, true, DONE, false, MovePlanner.STOP_TIMEOUT, true, true);
        assertThat(MovePlanner.next(MoveStep.STOPPING, true, silent))
                .isInstanceOfSatisfying(
                        Next.Fail.class, fail -> assertThat(fail.reasonCode()).isEqualTo("stop_timeout"));
        Facts broken = new Facts(true, true, DONE, false, MovePlanner.START_TIMEOUT, true, true);
        assertThat(MovePlanner.next(MoveStep.STARTING, true, broken))
                .isInstanceOfSatisfying(
                        Next.Fail.class, fail -> assertThat(fail.reasonCode()).isEqualTo("not_ready"));
    }

    @Test
    void aNodeIsNeededUntilItsPartIsDone() {
        assertThat(failing(new Facts(true, false, RUNS, false, Duration.ZERO, false, true)))
                .containsExactly(MoveStep.COPYING, MoveStep.STOPPING, MoveStep.SAVING);
        assertThat(failing(new Facts(true, false, RUNS, false, Duration.ZERO, true, false)))
                .containsExactly(MoveStep.COPYING, MoveStep.STOPPING, MoveStep.SAVING, MoveStep.RESTORING);
    }

    private static Stream<MoveStep> failing(Facts facts) {
        return Stream.of(MoveStep.values()).filter(step -> MovePlanner.next(step, true, facts) instanceof Next.Fail);
    }
}
