package dev.vt.agent.instance;

import dev.vt.agent.boot.BootResources;
import dev.vt.agent.boot.VolumeSharing;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node resources that one instance holds: its image and secrets for its whole life on this node, and the VM,
 * volumes, network, scratch disk and memory of the current boot. Acquiring and releasing are idempotent. Used by the
 * instance's thread.
 */
final class InstanceResources {
    private static final Logger log = LoggerFactory.getLogger(InstanceResources.class);

    private final String instanceId;
    private final BootResources host;

    InstanceResources(String instanceId, BootResources host) {
        this.instanceId = instanceId;
        this.host = host;
    }

    /**
     * Pins the image and registers the secrets. Must precede the first log line, because redaction uses those secrets.
     */
    void acquire(WorkloadSpec workload) {
        host.images().pin(instanceId, workload.image());
        WorkloadSpec.Secrets secrets = workload.secrets();
        if (secrets != null && secrets.versionId() != null) {
            host.secrets().adopted(instanceId, secrets.versionId());
        }
    }

    /** Destroys the VM, then releases the resources of its boot. */
    void releaseBoot(WorkloadSpec workload) {
        try {
            host.driver(instanceId, workload).destroy(instanceId);
        } catch (VmDriverException e) {
            log.error("vm could not be removed instance={}", instanceId, e);
        }
        if (host.driver(instanceId, workload).state(instanceId).phase() == VmState.Phase.ABSENT) {
            host.volumes().release(instanceId); // not earlier: a live VM could still write
        }
        host.network().detach(instanceId);
        VolumeSharing.ended(host, workload);
        host.scratch().delete(instanceId);
        host.memory().release(instanceId);
    }

    /** Releases the image and secrets of an instance that will not boot again. */
    void releaseAll() {
        host.images().unpin(instanceId);
        host.secrets().release(instanceId);
    }
}
