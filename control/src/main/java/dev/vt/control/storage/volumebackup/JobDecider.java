package dev.vt.control.storage.volumebackup;

import dev.vt.control.framework.http.Refusals;
import dev.vt.control.storage.volumebackup.JobEvent.StatusChanged;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides the event or the refusal for a snapshot request or a job report. Pure. */
final class JobDecider {
    /**
     * The facts that decide whether a snapshot or backup can start.
     *
     * @param live whether the volume exists and is not deleted
     * @param made whether its node has created it
     * @param nodeOnline whether that node is reachable
     * @param poolLow whether its pool is below the free space threshold
     * @param userSnapshots its number of user snapshots, including pending ones
     * @param maxUserSnapshots the limit on user snapshots
     */
    record SnapshotFacts(
            boolean live, boolean made, boolean nodeOnline, boolean poolLow, int userSnapshots, int maxUserSnapshots) {}

    private JobDecider() {}

    /** Returns the problem that prevents any snapshot, for a user or for a backup. */
    static Optional<Problem> snapshotProblem(SnapshotFacts facts) {
        if (!facts.live()) {
            return Optional.of(Refusals.deletedProblem());
        }
        if (!facts.made()) {
            return Optional.of(Problem.of(ErrorCode.INVALID_STATE, "the volume is still being created"));
        }
        if (!facts.nodeOnline()) {
            return Optional.of(Problem.of(ErrorCode.NODE_NOT_ELIGIBLE, "the volume's node is not online"));
        }
        return facts.poolLow()
                ? Optional.of(Problem.of(ErrorCode.POOL_LOW_SPACE, "the volume's pool has too little free space"))
                : Optional.empty();
    }

    static Decision<JobEvent> snapshot(JobEvent.SnapshotCreated wanted, SnapshotFacts facts) {
        Optional<Problem> problem = snapshotProblem(facts);
        if (problem.isPresent()) {
            return Decision.refuse(problem.get());
        }
        boolean full = wanted.purpose().equals(JobEvent.SnapshotCreated.USER)
                && facts.userSnapshots() >= facts.maxUserSnapshots();
        return full
                ? Decision.refuse(Problem.of(
                                ErrorCode.QUOTA_EXCEEDED,
                                "a volume can have at most " + facts.maxUserSnapshots() + " snapshots")
                        .withHint("vt volumes snapshots list --volume " + wanted.volumeId()
                                + ", then: vt volumes snapshots delete ID"))
                : Decision.accept(wanted);
    }

    /** Accepts only forward transitions. A job that has ended never changes. */
    static Decision<JobEvent> report(JobState now, StatusChanged reported) {
        return now.mayBecome(reported.status()) ? Decision.accept(reported) : Decision.unchanged();
    }

    /** @param readByBackup the id of an unfinished backup that reads the snapshot; null if there is none */
    static Decision<JobEvent> deleteSnapshot(boolean deleted, JobState now, @Nullable String readByBackup) {
        if (deleted) {
            return Decision.unchanged();
        }
        if (!now.ended() || readByBackup != null) {
            return Decision.refuse(Problem.of(
                            ErrorCode.SNAPSHOT_IN_PROGRESS,
                            readByBackup == null
                                    ? "the snapshot is still being created"
                                    : "backup " + readByBackup + " is reading the snapshot")
                    .withHint("wait until it has finished"));
        }
        return Decision.accept(new JobEvent.SnapshotDeleted());
    }
}
