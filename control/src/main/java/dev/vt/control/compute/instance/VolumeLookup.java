package dev.vt.control.compute.instance;

import dev.vt.api.node.WorkloadSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * The queries on volumes that placement needs; the storage domain implements them. Core projections call these methods, so an
 * implementation must be stateless and read only core views, through the given handle.
 */
public interface VolumeLookup {
    /**
     * An attached volume.
     *
     * @param usable whether an instance can be started with it
     * @param moving whether a move prevents instances from running with it
     */
    record Attached(String id, String homeNodeId, boolean usable, boolean moving) {}

    /** Returns the live volumes that are attached, sorted by id. */
    List<Attached> attached(Handle handle);

    /** Returns the mounts of each process type, sorted by volume id, under the key {@code <env id>/<process type>}. */
    Map<String, List<WorkloadSpec.Mount>> mounts(Handle handle, EnvSelection envs);

    /** Returns the process type of an attachment, even if the attachment is deleted. */
    Optional<String> processType(Handle handle, String attachmentId);
}
