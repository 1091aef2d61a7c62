package dev.vt.agent.volume;

import dev.vt.agent.diskjob.ConsistentCopy;
import dev.vt.agent.diskjob.GuestAccess;
import dev.vt.agent.diskjob.JobResult;
import dev.vt.agent.diskjob.JobThread;
import dev.vt.agent.pool.Pool;
import dev.vt.backup.Cancellation;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Takes a snapshot of a volume. */
final class SnapshotJob implements JobThread.Body {
    private final Pool pool;
    private final GuestAccess guests;
    private final Supplier<VolumeRecord> current;
    private final String snapshotId;

    /** @param current returns the volume's current record, which may change while the job waits for a permit */
    SnapshotJob(Pool pool, GuestAccess guests, Supplier<VolumeRecord> current, String snapshotId) {
        this.pool = pool;
        this.guests = guests;
        this.current = current;
        this.snapshotId = snapshotId;
    }

    @Override
    public JobResult run(Cancellation cancellation) throws InterruptedException {
        VolumeRecord volume = current.get();
        String holder = volume.holder();
        LongSupplier take = () -> pool.takeSnapshot(volume.id(), snapshotId, cancellation::isCancelled);
        return holder == null
                ? JobResult.snapshot("application", take.getAsLong())
                : new ConsistentCopy(
                                pool,
                                guests,
                                volume.id(),
                                volume.planned().fsUuid(),
                                ConsistentCopy.MAX_PAUSE,
                                cancellation::isCancelled)
                        .run(holder, take, () -> pool.deleteSnapshot(volume.id(), snapshotId));
    }
}
