package dev.vt.scheduler.vm;

import dev.vt.scheduler.view.PlacementRules.Exclusion;
import dev.vt.scheduler.view.Policy;
import dev.vt.scheduler.view.Resident;
import dev.vt.scheduler.view.Resources;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a VM needs from a node.
 *
 * @param resources without the driver's overhead
 * @param driver null: any
 * @param architectures those of its image; empty: any
 * @param onlyNodeId the only node that may be chosen; null: any
 * @param excluded by node id, why the node cannot connect the VM's networks, store its data disks or receive it while it runs
 */
public record VmDemand(
        String id,
        String name,
        Map<String, String> labels,
        Policy policy,
        Resources resources,
        @Nullable String driver,
        List<String> architectures,
        List<String> capabilities,
        @Nullable String onlyNodeId,
        Map<String, Exclusion> excluded) {
    public VmDemand {
        excluded = Map.copyOf(excluded);
        labels = Map.copyOf(labels);
        architectures = List.copyOf(architectures);
        capabilities = List.copyOf(capabilities);
    }

    /** Creates a demand that excludes no node. */
    public VmDemand(
            String id,
            String name,
            Map<String, String> labels,
            Policy policy,
            Resources resources,
            @Nullable String driver,
            List<String> architectures,
            List<String> capabilities,
            @Nullable String onlyNodeId) {
        this(id, name, labels, policy, resources, driver, architectures, capabilities, onlyNodeId, Map.of());
    }

    public VmDemand onlyOn(@Nullable String nodeId) {
        return new VmDemand(id, name, labels, policy, resources, driver, architectures, capabilities, nodeId, excluded);
    }

    public VmDemand needing(Resources other) {
        return new VmDemand(id, name, labels, policy, other, driver, architectures, capabilities, onlyNodeId, excluded);
    }

    Resident on(String nodeId) {
        return new Resident(id, "VM " + name, nodeId, labels, policy, true);
    }
}
