package dev.vt.control.storage.disk;

import dev.vt.api.node.PlannedPools;
import dev.vt.control.compute.vmdisk.Disk;
import dev.vt.control.compute.vmdisk.DiskEvent;
import dev.vt.control.compute.vmdisk.Disks;
import dev.vt.control.fleet.node.NodeWorkloads;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.storage.pool.Pools;
import dev.vt.control.transport.machineapi.Sources.StatusIntake.Taken;
import dev.vt.eventlog.Actor;
import dev.vt.kernel.Problem;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects data disks to their nodes: the plan, its reports, and the deletion of a node. Thread-safe. */
public final class NodeDisks implements NodeWorkloads {
    private static final Logger log = LoggerFactory.getLogger(NodeDisks.class);

    private final StateReader state;
    private final SystemMutations mutations;

    public NodeDisks(StateReader state, SystemMutations mutations) {
        this.state = state;
        this.mutations = mutations;
    }

    public static PlannedPools planned(Handle handle, String nodeId) {
        return new PlannedPools(
                Pools.planned(handle, nodeId),
                Disks.on(handle, nodeId).stream()
                        .filter(disk -> disk.attachment() == null && disk.hasData())
                        .map(Disk::id)
                        .toList(),
                Disks.obsoleteOn(handle, nodeId));
    }

    /**
     * Records that a node deleted its obsolete device of a disk. A follower leaves a first report to the leader, and forwards a repeated one.
     *
     * @param leads whether this server is the leader
     */
    public Taken freed(String nodeId, String diskId, boolean leads, boolean again) {
        if (!leads && !again) {
            return Taken.LATER;
        }
        SystemMutations.Outcome outcome = mutations.run(
                new Actor("node", nodeId),
                draft -> state.read(handle -> Disks.find(handle, diskId)
                                .filter(disk -> Disks.obsoleteOn(handle, nodeId).stream()
                                        .anyMatch(device -> device.diskId().equals(diskId))))
                        .ifPresent(disk -> Disks.append(draft, disk, new DiskEvent.Freed(nodeId))));
        if (outcome instanceof SystemMutations.Outcome.Refused(Problem problem)) {
            log.warn(
                    "disk report not stored disk={} node={} code={}",
                    diskId,
                    nodeId,
                    problem.code().code());
            return leads ? Taken.FAILED : Taken.LATER;
        }
        log.info("disk freed disk={} node={}", diskId, nodeId);
        return Taken.YES;
    }

    @Override
    public List<String> on(Draft draft, String nodeId) {
        return state.read(handle -> {
            draft.require(Disks.guard(handle, nodeId));
            return Disks.on(handle, nodeId).stream()
                    .filter(disk -> !disk.lost())
                    .map(Disk::id)
                    .toList();
        });
    }

    /** Needs no event: the view marks the disks lost when it applies the deletion of the node. */
    @Override
    public void lose(Draft draft, String nodeId) {}

    @Override
    public void loseSome(Draft draft, String nodeId) {}
}
