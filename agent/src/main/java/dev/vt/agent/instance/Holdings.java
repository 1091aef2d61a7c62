package dev.vt.agent.instance;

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
final class Holdings {
    private static final Logger log = LoggerFactory.getLogger(Holdings.class);

    private final String instanceId;
    private final NodeServices node;

    Holdings(String instanceId, NodeServices node) {
        this.instanceId = instanceId;
        this.node = node;
    }

    /**
     * Pins the image and registers the secrets. Must precede the first log line, because redaction uses those secrets.
     */
    void take(WorkloadSpec workload) {
        node.images().pin(instanceId, workload.image());
        WorkloadSpec.Secrets secrets = workload.secrets();
        if (secrets != null && secrets.versionId() != null) {
            node.secrets().adopted(instanceId, secrets.versionId());
        }
    }

    /** Destroys the VM, then releases the resources of its boot. */
    void releaseBoot(WorkloadSpec workload) {
        try {
            node.driver(instanceId, workload).destroy(instanceId);
        } catch (VmDriverException e) {
            log.error("vm could not be removed instance={}", instanceId, e);
        }
        if (node.driver(instanceId, workload).state(instanceId).phase() == VmState.Phase.ABSENT) {
            node.volumes().release(instanceId); // not earlier: a live VM could still write
        }
        node.network().detach(instanceId);
        node.scratch().delete(instanceId);
        node.memory().release(instanceId);
    }

    /** Releases the image and secrets of an instance that will not boot again. */
    void releaseForGood() {
        node.images().unpin(instanceId);
        node.secrets().release(instanceId);
    }
}
