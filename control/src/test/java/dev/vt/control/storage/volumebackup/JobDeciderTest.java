package dev.vt.control.storage.volumebackup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.storage.volumebackup.JobDecider.SnapshotFacts;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import org.junit.jupiter.api.Test;

class JobDeciderTest {
    private static final JobEvent.SnapshotCreated USER =
            new JobEvent.SnapshotCreated("vol_1", "node_1", "user", false, null);
    private static final JobEvent.SnapshotCreated BACKUP =
            new JobEvent.SnapshotCreated("vol_1", "node_1", "backup", false, null);

    private static ErrorCode code(Decision<JobEvent> decision) {
        return decision instanceof Decision.Refused<JobEvent>(Problem problem) ? problem.code() : ErrorCode.INTERNAL;
    }

    private static JobEvent.StatusChanged reported(JobState state) {
        return new JobEvent.StatusChanged(state, null, null, 0, 0, null, null);
    }

    @Test
    void aSnapshotNeedsItsVolumeItsNodeAndSpace() {
        assertThat(JobDecider.snapshot(USER, new SnapshotFacts(true, true, true, false, 2, 3)))
                .isEqualTo(Decision.accept(USER));
        assertThat(code(JobDecider.snapshot(USER, new SnapshotFacts(false, true, true, false, 0, 3))))
                .isEqualTo(ErrorCode.RESOURCE_DELETED);
        assertThat(code(JobDecider.snapshot(USER, new SnapshotFacts(true, false, true, false, 0, 3))))
                .isEqualTo(ErrorCode.INVALID_STATE);
        assertThat(code(JobDecider.snapshot(USER, new SnapshotFacts(true, true, false, false, 0, 3))))
                .isEqualTo(ErrorCode.NODE_NOT_ELIGIBLE);
        assertThat(code(JobDecider.snapshot(USER, new SnapshotFacts(true, true, true, true, 0, 3))))
                .as("ST3")
                .isEqualTo(ErrorCode.POOL_LOW_SPACE);
    }

    @Test
    void theSnapshotLimitCountsOnlyUserSnapshots() {
        SnapshotFacts full = new SnapshotFacts(true, true, true, false, 3, 3);
        assertThat(code(JobDecider.snapshot(USER, full))).isEqualTo(ErrorCode.QUOTA_EXCEEDED);
        assertThat(JobDecider.snapshot(BACKUP, full)).isEqualTo(Decision.accept(BACKUP));
    }

    @Test
    void aJobGoesForwardOnlyAndEndsOnce() {
        for (JobState now : JobState.values()) {
            for (JobState next : JobState.values()) {
                boolean forward = !now.ended() && next.compareTo(now) > 0;
                assertThat(JobDecider.report(now, reported(next)))
                        .as("%s to %s", now, next)
                        .isEqualTo(forward ? Decision.accept(reported(next)) : Decision.unchanged());
            }
        }
    }

    @Test
    void aSnapshotThatIsReadIsNotDeleted() {
        assertThat(code(JobDecider.deleteSnapshot(false, JobState.RUNNING, null)))
                .isEqualTo(ErrorCode.SNAPSHOT_IN_PROGRESS);
        assertThat(code(JobDecider.deleteSnapshot(false, JobState.SUCCEEDED, "bak_1")))
                .isEqualTo(ErrorCode.SNAPSHOT_IN_PROGRESS);
        assertThat(JobDecider.deleteSnapshot(false, JobState.SUCCEEDED, null))
                .isEqualTo(Decision.accept(new JobEvent.SnapshotDeleted()));
        assertThat(JobDecider.deleteSnapshot(true, JobState.SUCCEEDED, null)).isEqualTo(Decision.unchanged());
    }
}
