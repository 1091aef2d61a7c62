package dev.vt.control.fleet.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The commands that a node accepts. */
sealed interface NodeCommand {
    record Enroll(NodeEvent.Enrolled enrolled) implements NodeCommand {}

    /**
     * An operator's state change: activate, drain, disable or revoke.
     *
     * @param forced whether a drain also stops instances with volumes and VMs that cannot move
     */
    record Admit(NodeState.Admission wanted, @Nullable String reason, boolean forced) implements NodeCommand {}

    /** A health change that the monitor detected. */
    record Observe(NodeState.Health health, String reasonCode, ObjectNode signals) implements NodeCommand {}

    /** The monitor's report that the node is silent together with its whole region. */
    record CutOff(ObjectNode signals) implements NodeCommand {}

    /**
     * The monitor's report that an enrolled machine has not connected.
     *
     * @param abandoned whether the timeout has expired and the node is to be revoked
     */
    record Await(boolean abandoned, String reasonCode) implements NodeCommand {}

    /** Completes the enrollment when the agent first connects with its certificate. */
    record Confirm() implements NodeCommand {}

    /** The inventory and version that the agent reports. */
    record Describe(ObjectNode inventory, String agentVersion) implements NodeCommand {}

    /** Records a certificate for the node's next key. The caller has authenticated the node. */
    record Renew(NodeEvent.CertificateRenewed renewed) implements NodeCommand {}

    record SetLabels(Map<String, String> labels) implements NodeCommand {
        public SetLabels {
            labels = Map.copyOf(labels);
        }
    }

    /** @param current the node's underlay addresses before the change */
    record SetAddresses(List<String> current, List<String> wanted) implements NodeCommand {}

    /** Asks the node to generate a new WireGuard key. */
    record RotateKey(Instant now) implements NodeCommand {}

    /** Activates the WireGuard key that the node generated on request. */
    record ActivateKey(String publicKey, Instant activateAt) implements NodeCommand {}

    /**
     * Records an operator's statement that the node runs nothing.
     *
     * @param reason the operator's reason, which becomes the node's detail
     * @param massSuspicion whether so many nodes are silent that none of them becomes offline
     */
    record Fence(String confirmedBy, @Nullable String reason, boolean massSuspicion) implements NodeCommand {
        Fence(String confirmedBy) {
            this(confirmedBy, null, false);
        }
    }

    /**
     * Removes the node from the cluster.
     *
     * @param users the ids of the instances and volumes on the node
     */
    record Delete(List<String> users, boolean forced) implements NodeCommand {
        public Delete {
            users = List.copyOf(users);
        }
    }
}
