package dev.vt.agent.vmbackup;

import dev.vt.agent.pool.DeviceCopy;
import dev.vt.agent.pool.PoolException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Copies the disks of a running VM in two steps, so that the VM is paused only while its disks are checked for changes. Used by one
 * thread.
 */
public final class LiveCopy {
    private final List<DeviceCopy> copies;
    private final Duration maxPause;
    private final BooleanSupplier cancelled;
    private final LongSupplier nanoTime;

    public LiveCopy(List<DeviceCopy> copies, Duration maxPause, BooleanSupplier cancelled, LongSupplier nanoTime) {
        this.copies = List.copyOf(copies);
        this.maxPause = maxPause;
        this.cancelled = cancelled;
        this.nanoTime = nanoTime;
    }

    /**
     * Copies the data while the VM runs. If that takes longer than the VM may be paused, it also rehearses the second step, so that the VM
     * is not paused for a backup that will fail.
     *
     * @throws PoolException {@code PAUSE_LIMIT} if the rehearsal takes too long
     */
    public void prepare() {
        List<DeviceCopy> slow =
                copies.stream().filter(copy -> !copy.isReflink()).toList();
        BooleanSupplier late = startTimer();
        slow.forEach(copy -> copy.updater().update(cancelled));
        if (late.getAsBoolean()) {
            updateInTime(slow);
        }
    }

    /**
     * Copies the changes. The VM must not write meanwhile.
     *
     * @throws PoolException {@code PAUSE_LIMIT} as soon as the limit is reached
     */
    public void finish() {
        updateInTime(copies);
    }

    private void updateInTime(List<DeviceCopy> selected) {
        BooleanSupplier late = startTimer();
        try {
            selected.forEach(copy -> copy.updater().update(() -> cancelled.getAsBoolean() || late.getAsBoolean()));
        } catch (PoolException e) {
            if (e.problem() != PoolException.Problem.CANCELLED || !late.getAsBoolean()) {
                throw e;
            }
        }
        if (late.getAsBoolean()) {
            throw new PoolException(
                    PoolException.Problem.PAUSE_LIMIT,
                    "checking the disks for changes takes longer than " + maxPause.toSeconds() + " s");
        }
    }

    private BooleanSupplier startTimer() {
        long begin = nanoTime.getAsLong();
        return () -> nanoTime.getAsLong() - begin >= maxPause.toNanos();
    }
}
