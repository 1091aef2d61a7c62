package dev.vt.control.compute.vm.state;

import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Text;
import org.jspecify.annotations.Nullable;

/**
 * The settings that influence where a VM is placed.
 *
 * @param policy the name of its placement policy
 * @param preemptible whether it may be stopped to free memory for a VM of higher priority
 * @param nodeId the node requested for its first placement; null once it is placed
 * @param preemptedBy the VM for which it was stopped; null once it starts again or moves
 */
public record VmPlacementSettings(
        @Name @Nullable String policy,
        @OmitEmpty boolean preemptible,
        @Ref("id") @Text(min = 4, max = 64) @Nullable String nodeId,
        @Ref("id") @Text(min = 4, max = 64) @Nullable String preemptedBy) {
    public static final VmPlacementSettings NONE = new VmPlacementSettings(null, false, null, null);

    /** Returns the settings that outlast a placement. */
    public VmPlacementSettings lasting() {
        return new VmPlacementSettings(policy, preemptible, null, null);
    }

    public VmPlacementSettings preemptedFor(String vmId) {
        return new VmPlacementSettings(policy, preemptible, nodeId, vmId);
    }
}
