package dev.vt.control.storage.job;

import dev.vt.control.framework.http.Refusals;
import dev.vt.control.storage.job.JobEvent.StatusChanged;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Pure: what is asked and what is known in, an event or a refusal out. */
final class JobDecider {
    /**
     * What a new snapshot or backup needs.
     *
     * @param live the volume is there, and is nobody's deleted one
     * @param made its node has it
     * @param nodeOnline that node can be asked
     * @param poolLow its pool takes nothing new (ST3)
     * @param userSnapshots it has, those that wait included
     * @param mostUserSnapshots it may have
     */
    record SnapshotFacts(
            boolean live,
            boolean made,
            boolean nodeOnline,
            boolean poolLow,
            int userSnapshots,
            int mostUserSnapshots) {}

    private JobDecider() {}

    /** Why no snapshot is made now, whoever wants it. */
    static Optional<Problem> notNow(SnapshotFacts facts) {
        if (!facts.live()) {
            return Optional.of(Refusals.deletedProblem());
        }
        if (!facts.made()) {
            return Optional.of(Problem.of(ErrorCode.INVALID_STATE, "the volume is still being made"));
        }
        if (!facts.nodeOnline()) {
            return Optional.of(Problem.of(ErrorCode.NODE_NOT_ELIGIBLE, "the volume's node is not online"));
        }
        return facts.poolLow()
                ? Optional.of(Problem.of(ErrorCode.POOL_LOW_SPACE, "the volume's pool has too little free space"))
                : Optional.empty();
    }

    static Decision<JobEvent> snapshot(JobEvent.SnapshotCreated wanted, SnapshotFacts facts) {
        Optional<Problem> problem = notNow(facts);
        if (problem.isPresent()) {
            return Decision.refuse(problem.get());
        }
        boolean full = wanted.purpose().equals(JobEvent.SnapshotCreated.USER)
                && facts.userSnapshots() >= facts.mostUserSnapshots();
        return full
                ? Decision.refuse(Problem.of(
                                ErrorCode.QUOTA_EXCEEDED,
                                "a volume has at most " + facts.mostUserSnapshots() + " snapshots")
                        .withHint("vt snapshots delete ID"))
                : Decision.accept(wanted);
    }

    /** One step forward; what has ended never changes, and nothing goes back. */
    static Decision<JobEvent> report(JobState now, StatusChanged said) {
        return now.mayBecome(said.status()) ? Decision.accept(said) : Decision.unchanged();
    }

    /** @param readByBackup an open backup that reads it; null: none */
    static Decision<JobEvent> deleteSnapshot(boolean deleted, JobState now, @Nullable String readByBackup) {
        if (deleted) {
            return Decision.unchanged();
        }
        if (!now.ended() || readByBackup != null) {
            return Decision.refuse(Problem.of(
                            ErrorCode.SNAPSHOT_IN_PROGRESS,
                            readByBackup == null
                                    ? "the snapshot is still being made"
                                    : "backup " + readByBackup + " reads the snapshot")
                    .withHint("wait until it has ended"));
        }
        return Decision.accept(new JobEvent.SnapshotDeleted());
    }
}
