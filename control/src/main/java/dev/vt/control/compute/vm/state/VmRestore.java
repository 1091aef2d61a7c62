package dev.vt.control.compute.vm.state;

import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Text;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a restore operation.
 *
 * @param nodeId the required node; null if the scheduler chooses
 * @param origin where the VM's previous disks are. They are retained until the restore has succeeded. Null if the
 *     restore creates the VM
 * @param failover whether the VM is restored only because its node is fenced, so that its previous disks are
 *     preferable to the backup
 */
public record VmRestore(
        RestorePoint from,
        @Ref("id") @Text(min = 4, max = 64) @Nullable String nodeId,
        @Nullable VmLocation origin,
        @OmitEmpty boolean failover) {
    /** Whether the node has the VM's previous disks. */
    public boolean isOrigin(String otherNodeId) {
        return origin != null && origin.nodeId().equals(otherNodeId);
    }
}
