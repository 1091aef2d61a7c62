package dev.vt.control.compute.reservation;

import dev.vt.scheduler.view.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * The queries on standalone VMs that placement needs; the vm package implements them. A core projection calls these methods, so
 * an implementation must be stateless and read only core views, through the given handle.
 */
public interface VmLookup {
    /**
     * The resources that the VMs of one node reserve.
     *
     * @param guests the number of VMs that reserve CPU and memory
     */
    record Reserved(long cpuMillis, long memoryBytes, long diskBytes, int guests) {}

    /** Returns the node of a VM, even if the VM is deleted; empty if it was never placed. */
    Optional<String> nodeOf(Handle handle, String vmId);

    Reserved reservedOn(Handle handle, String nodeId);

    /**
     * A VM as placement policies see it.
     *
     * @param nodeId null if it was never placed
     * @param incomingNodeId the target of its running migration
     * @param running whether it reserves CPU and memory
     * @param sourceId the VM or template that it is a copy of
     */
    record Located(
            String id,
            String name,
            Map<String, String> labels,
            @Nullable String policy,
            @Nullable String nodeId,
            @Nullable String incomingNodeId,
            boolean running,
            @Nullable String sourceId) {}

    /** Returns all VMs that are not deleted, without templates. */
    List<Located> located(Handle handle);

    /** Returns, by node id, the resources of the VMs that are migrating to the node. They are reserved only on arrival. */
    Map<String, Resources> incoming(Handle handle);
}
