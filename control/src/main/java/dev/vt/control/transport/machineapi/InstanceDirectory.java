package dev.vt.control.transport.machineapi;

import java.util.List;
import java.util.Optional;

/** Looks up instances and their nodes. Implemented by placement. Thread-safe. */
public interface InstanceDirectory {
    /**
     * @param status as reported: {@code booting}, {@code ready}, {@code draining}, {@code stopped} or {@code failed}
     */
    record Entry(
            String instanceId,
            String orgId,
            String projectId,
            String appId,
            String envId,
            String processType,
            String releaseId,
            String nodeId,
            String status) {}

    /** Finds an instance of the org. Returns empty if it belongs to another org. */
    Optional<Entry> find(String orgId, String instanceId);

    /**
     * Returns the environment's instances, oldest first. Stopped instances are included if they are among the newest
     * 200.
     */
    List<Entry> inEnv(String orgId, String envId);
}
