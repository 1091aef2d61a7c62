package dev.vt.control.compute.vmdisk;

import dev.vt.api.node.DataDisk;
import dev.vt.api.node.NodeHoldings.HeldDisk;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Updates the data disks of a restored log with what their nodes have. Thread-safe. */
public final class RestoredDisks {
    private final StateReader state;

    public RestoredDisks(StateReader state) {
        this.state = state;
    }

    /** Returns the disk even if it is deleted. */
    public Optional<Disk> find(String diskId) {
        return state.read(handle -> Disks.find(handle, diskId));
    }

    /** Whether the log expects the device on the node: as the disk's data, as part of a VM that takes it along, or for deletion. */
    public boolean isExpected(Disk disk, String nodeId) {
        return disk.nodeId().equals(nodeId)
                || disk.attachment() != null
                || state.read(handle -> Disks.obsoleteOn(handle, nodeId)).stream()
                        .anyMatch(device -> device.diskId().equals(disk.id()));
    }

    /** Records that a disk has received data on its own node, which keeps it from being assigned to another node as if it were empty. */
    public void align(Draft draft, Disk disk, String nodeId, HeldDisk held) {
        if (disk.nodeId().equals(nodeId) && !disk.made() && !disk.row().deleted()) {
            Disks.append(draft, disk, new DiskEvent.Found(nodeId, held.pool()));
        }
    }

    /**
     * Creates the disk, or changes its node if the log has it.
     *
     * @param name null for one that is derived from the id
     */
    public void adopt(Draft draft, String nodeId, HeldDisk held, @Nullable String name) {
        String id = held.diskId();
        Disk known = find(id).orElse(null);
        if (known == null) {
            String derived = "recovered-" + id.substring(Math.max(0, id.length() - 8));
            Disks.create(
                    draft,
                    id,
                    new DiskEvent.Created(name == null ? derived : name, held.sizeBytes(), nodeId, held.pool(), false));
        } else if (known.row().deleted() || known.attachment() != null) {
            draft.refuse(
                    Problem.of(ErrorCode.INVALID_STATE, "disk " + known.name() + " was deleted, or is attached to a VM")
                            .withHint("detach it: vt vms disks detach " + known.name()
                                    + "; or delete this copy: vt cluster orphans delete " + id));
            return;
        } else {
            draft.expect(Disk.key(id), known.row().resourceVersion());
        }
        draft.append(Disks.encode(id, new DiskEvent.Found(nodeId, held.pool())));
    }

    /** Attaches a disk that the same draft adopts to the VM that uses it. */
    public void attach(Draft draft, DataDisk disk, String vmId) {
        state.read(handle -> Disks.attached(handle, vmId)).stream()
                .filter(former -> former.slot() == disk.slot())
                .forEach(former -> Disks.append(draft, former, new DiskEvent.Detached()));
        draft.append(Disks.encode(disk.diskId(), new DiskEvent.Attached(vmId, disk.slot())));
    }
}
