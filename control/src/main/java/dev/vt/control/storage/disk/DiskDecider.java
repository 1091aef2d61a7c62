package dev.vt.control.storage.disk;

import dev.vt.api.node.DataDisk;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.compute.vmdisk.Disk;
import dev.vt.control.compute.vmdisk.DiskEvent;
import dev.vt.control.storage.pool.NodePools;
import dev.vt.control.storage.pool.StoragePool;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.manifest.Sizes;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Decides the events or the refusal for a request about a data disk. Pure. */
final class DiskDecider {
    /**
     * The VM that has the disk attached, or is to attach it.
     *
     * @param nodeId the node that has its root disk or on which it must start; null if it can start anywhere
     * @param busy whether an operation is running on it
     * @param hasRun whether it has a root disk
     * @param disks its attached disks
     * @param networks the number of networks that it has joined
     */
    record Holder(
            String id,
            String name,
            VmStatus status,
            boolean busy,
            boolean hasRun,
            @Nullable String nodeId,
            List<Disk> disks,
            int networks) {}

    private DiskDecider() {}

    /**
     * Chooses the pool with the most unallocated space.
     *
     * @param nodes the nodes to choose from
     * @param poolName null for a node's default pool, or any of its pools if it has no default
     */
    static Decision<StoragePool> choosePool(List<NodePools> nodes, @Nullable String poolName, long bytes) {
        StoragePool best = null;
        long mostUnallocated = -1;
        Problem refusal = null;
        for (NodePools node : nodes.stream().filter(NodePools::acceptsWork).toList()) {
            for (StoragePool pool : node.pools()) {
                if (poolName == null ? node.isAutomatic(pool) : pool.name().equals(poolName)) {
                    Optional<Problem> problem = node.refusesNew(pool.name(), bytes);
                    refusal = problem.orElse(refusal);
                    if (problem.isEmpty() && node.unallocated(pool) > mostUnallocated) {
                        best = pool;
                        mostUnallocated = node.unallocated(pool);
                    }
                }
            }
        }
        if (best != null) {
            return Decision.accept(best);
        }
        if (refusal != null) {
            return Decision.refuse(refusal);
        }
        String pool = poolName == null ? "an enabled pool" : "a pool named " + poolName;
        String detail = nodes.size() == 1
                ? "node " + nodes.getFirst().nodeName()
                        + (nodes.getFirst().acceptsWork() ? " does not have " + pool : " is not active and online")
                : "no active, online node has " + pool;
        return Decision.refuse(
                Problem.of(ErrorCode.NODE_NOT_ELIGIBLE, detail).withHint("see vt nodes pools list, and vt nodes list"));
    }

    /**
     * @param holderName the name of the VM that has the disk attached, if any
     * @param nodes the pools of a node by its id
     */
    static Decision<DiskEvent> attach(
            Disk disk, @Nullable String holderName, Holder vm, Function<String, NodePools> nodes) {
        if (disk.attachment() != null) {
            return disk.attachment().vmId().equals(vm.id()) ? Decision.unchanged() : attached(disk, holderName);
        }
        if (disk.lost()) {
            return lost(disk);
        }
        return refusesChange(vm).map(Decision::<DiskEvent>refuse).orElseGet(() -> attachToIdle(disk, vm, nodes));
    }

    private static Decision<DiskEvent> attachToIdle(Disk disk, Holder vm, Function<String, NodePools> nodes) {
        int slot = IntStream.iterate(0, i -> i + 1)
                .filter(i -> vm.disks().stream().noneMatch(other -> other.slot() == i))
                .findFirst()
                .orElseThrow();
        if (slot + vm.networks() >= DataDisk.SLOTS) {
            return Decision.refuse(Problem.of(
                            ErrorCode.INVALID_STATE,
                            "VM " + vm.name() + " has no free slot: data disks and joined networks share "
                                    + DataDisk.SLOTS)
                    .withHint("detach a disk or grow one; to find them: vt vms disks list"));
        }
        DiskEvent attached = new DiskEvent.Attached(vm.id(), slot);
        if (vm.nodeId() == null || vm.nodeId().equals(disk.nodeId())) {
            return Decision.accept(attached);
        }
        NodePools target = nodes.apply(vm.nodeId());
        if (disk.hasData()) {
            String home = nodes.apply(disk.nodeId()).nodeName();
            return Decision.refuse(Problem.of(
                            ErrorCode.NODE_NOT_ELIGIBLE,
                            "the data of disk " + disk.name() + " is on node " + home + ", but VM " + vm.name()
                                    + " is on node " + target.nodeName())
                    .withHint(
                            vm.hasRun()
                                    ? "move the VM to the disk first: vt vms migrate " + vm.name() + " --to " + home
                                            + " --wait"
                                    : "attach the disk to a VM that can start on node " + home));
        }
        String pool = disk.pinned() && target.named(disk.pool()).isPresent() ? disk.pool() : null;
        return switch (choosePool(List.of(target), pool, disk.sizeBytes())) {
            case Decision.Refused<StoragePool>(Problem problem) -> Decision.refuse(problem);
            case Decision.Accepted<StoragePool>(List<StoragePool> chosen) ->
                Decision.accept(List.of(
                        new DiskEvent.Moved(target.nodeId(), chosen.getFirst().name()), attached));
        };
    }

    /** @param newestSnapshot when the VM's newest snapshot was taken; null if it has none */
    static Decision<DiskEvent> detach(Disk disk, Holder vm, @Nullable Instant newestSnapshot) {
        Optional<Problem> refusal = refusesChange(vm);
        if (refusal.isPresent()) {
            return Decision.refuse(refusal.get());
        }
        if (newestSnapshot != null && disk.wasAttachedAt(newestSnapshot)) {
            return Decision.refuse(Problem.of(
                            ErrorCode.IN_USE, "disk " + disk.name() + " is part of a snapshot of VM " + vm.name())
                    .withHint("delete the snapshots taken since it was attached: vt vms snapshots list " + vm.name()));
        }
        return Decision.accept(new DiskEvent.Detached());
    }

    /** @param vm null if the disk is not attached */
    static Decision<DiskEvent> grow(Disk disk, @Nullable Holder vm, long sizeBytes, Function<String, NodePools> nodes) {
        if (sizeBytes == disk.sizeBytes()) {
            return Decision.unchanged();
        }
        if (sizeBytes < disk.sizeBytes()) {
            return Decision.refuse(
                    ErrorCode.INVALID_ARGUMENT,
                    "a disk cannot shrink, and disk " + disk.name() + " has " + Sizes.text(disk.sizeBytes()));
        }
        if (disk.lost()) {
            return lost(disk);
        }
        NodePools node = nodes.apply(disk.nodeId());
        return Optional.ofNullable(vm)
                .flatMap(DiskDecider::refusesChange)
                .or(() -> node.refusesGrowth(node.resolve(disk.pool()), sizeBytes - disk.sizeBytes()))
                .map(Decision::<DiskEvent>refuse)
                .orElseGet(() -> Decision.accept(new DiskEvent.Grown(sizeBytes)));
    }

    static Decision<DiskEvent> delete(Disk disk, @Nullable String holderName) {
        if (disk.row().deleted()) {
            return Decision.unchanged();
        }
        return disk.attachment() == null ? Decision.accept(new DiskEvent.Deleted()) : attached(disk, holderName);
    }

    private static Optional<Problem> refusesChange(Holder vm) {
        if (vm.status() == VmStatus.DELETING) {
            return Optional.of(Problem.of(
                    ErrorCode.VM_STATE,
                    "VM " + vm.name() + " is being deleted; its disks are detached once its node has stopped it"));
        }
        if (vm.busy()) {
            return Optional.of(Problem.of(ErrorCode.VM_BUSY, "VM " + vm.name() + " is busy with an operation")
                    .withHint("wait for it to end: vt vms operations list"));
        }
        return vm.status() == VmStatus.STOPPED
                ? Optional.empty()
                : Optional.of(Problem.of(
                                ErrorCode.VM_MUST_STOP,
                                "the disks of a VM can change only while it is stopped, and VM " + vm.name() + " is "
                                        + vm.status().word())
                        .withHint("vt vms stop " + vm.name() + " --wait"));
    }

    private static Decision<DiskEvent> attached(Disk disk, @Nullable String holderName) {
        return Decision.refuse(Problem.of(ErrorCode.IN_USE, "disk " + disk.name() + " is attached to VM " + holderName)
                .withHint("vt vms disks detach " + disk.name()));
    }

    private static Decision<DiskEvent> lost(Disk disk) {
        return Decision.refuse(
                Problem.of(ErrorCode.INVALID_STATE, "the data of disk " + disk.name() + " was lost with its node")
                        .withHint("vt vms disks delete " + disk.name()));
    }
}
