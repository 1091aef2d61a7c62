package dev.vt.control.compute.placement;

import java.util.Optional;
import org.jdbi.v3.core.Handle;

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
}
