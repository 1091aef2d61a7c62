package dev.vt.agent.vm;

import dev.vt.agent.actor.Timeline;
import dev.vt.agent.pool.Pool;
import dev.vt.agent.pool.PoolException;
import dev.vt.agent.pool.Pools;
import dev.vt.agent.volume.VolumeReport;
import dev.vt.agent.volume.VolumeServices;
import dev.vt.api.node.PlannedPools;
import dev.vt.api.node.PlannedPools.ObsoleteDisk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cleans up after the data disks that no VM of this node has attached. The plan's thread sets the desired state before it updates the VMs,
 * and waits for a running pass, so a device is never deleted on behalf of an older plan. Thread-safe.
 */
public final class UnattachedDisks {
    private static final Logger log = LoggerFactory.getLogger(UnattachedDisks.class);
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final Pools pools;
    private final VolumeServices.Outbox outbox;
    private final Timeline timeline;

    /** The devices that remain to be deleted. */
    private final List<ObsoleteDisk> pending = new ArrayList<>();

    public UnattachedDisks(Pools pools, VolumeServices.Outbox outbox, Timeline timeline) {
        this.pools = pools;
        this.outbox = outbox;
        this.timeline = timeline;
    }

    public synchronized void desire(PlannedPools planned) {
        planned.detachedDisks().forEach(this::deleteSnapshots);
        pending.clear();
        pending.addAll(planned.obsoleteDisks());
        pending.removeIf(this::delete);
        notifyAll();
    }

    /** Retries the deletion of devices that a VM still uses, or whose pool is not mounted. */
    public synchronized void run() throws InterruptedException {
        while (true) {
            wait(pending.isEmpty() ? 0 : RETRY.toMillis());
            pending.removeIf(this::delete);
        }
    }

    private void deleteSnapshots(String diskId) {
        try {
            pools.holding(diskId)
                    .ifPresent(
                            pool -> pool.snapshots(diskId).forEach(snapshot -> pool.deleteSnapshot(diskId, snapshot)));
        } catch (PoolException e) {
            log.warn("could not delete the snapshots of a detached disk disk={}", diskId, e);
        }
    }

    private boolean delete(ObsoleteDisk disk) {
        Pool pool = pools.holding(disk.diskId()).orElseGet(() -> pools.namedOrRoot(disk.pool()));
        try {
            pool.delete(disk.diskId());
        } catch (PoolException e) {
            log.debug("could not delete a disk yet disk={} pool={}", disk.diskId(), pool.name(), e);
            return false;
        }
        log.info("disk deleted disk={} pool={}", disk.diskId(), pool.name());
        outbox.report(new VolumeReport(disk.diskId(), "deleted", "", "", 0, timeline.wallTime()), () -> {});
        return true;
    }
}
