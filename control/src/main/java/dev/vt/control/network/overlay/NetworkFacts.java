package dev.vt.control.network.overlay;

import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodeNetwork.Allowance;
import dev.vt.api.node.NodeNetwork.Segment;
import dev.vt.control.fleet.node.OverlayKey;
import dev.vt.control.network.egress.Egress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The input of {@link NetworkPlanner}, from one snapshot of the views.
 *
 * @param prefix the cluster's IPv6 prefix
 * @param nodes all undeleted nodes, by id
 * @param environments those with an instance on the node, and those that a policy connects to them, by id
 * @param instances the unfinished instances of these environments, by id
 * @param targets the targets of these environments' routes
 * @param allowances the traffic that network policies allow for these environments
 * @param relays the active relays
 * @param underlay the IPv6 and IPv4 addresses of hosts
 * @param segments the networks of the node's VMs, by id
 */
record NetworkFacts(
        String prefix,
        List<Host> nodes,
        List<Env> environments,
        List<Placed> instances,
        List<Target> targets,
        List<Allowance> allowances,
        List<Relay> relays,
        List<String> underlay,
        List<Segment> segments) {
    NetworkFacts {
        nodes = List.copyOf(nodes);
        environments = List.copyOf(environments);
        instances = List.copyOf(instances);
        targets = List.copyOf(targets);
        allowances = List.copyOf(allowances);
        relays = List.copyOf(relays);
        underlay = List.copyOf(underlay);
        segments = List.copyOf(segments);
    }

    /**
     * @param inMesh whether the node is active or draining
     * @param key the WireGuard key
     * @param nat whether the node is behind NAT and must send keepalives
     * @param guests the addresses of VMs that migrated here from another node's block
     * @param region empty if the node has none
     */
    record Host(
            String nodeId,
            String address,
            String block,
            boolean inMesh,
            OverlayKey key,
            List<String> underlay,
            boolean nat,
            List<String> guests,
            String region) {
        Host {
            underlay = List.copyOf(underlay);
            guests = List.copyOf(guests);
        }

        Host(
                String nodeId,
                String address,
                String block,
                boolean inMesh,
                OverlayKey key,
                List<String> underlay,
                boolean nat) {
            this(nodeId, address, block, inMesh, key, underlay, nat, List.of(), "");
        }
    }

    /**
     * @param label {@code <env>.<app>.<org>}
     * @param egress the requested egress, before the cluster's limit is applied
     */
    record Env(String envId, String label, List<String> formerLabels, Egress egress) {}

    /** Two nodes that cannot reach each other, and a third that relays between them. */
    record Relay(String nodeId, String otherNodeId, String viaNodeId) {
        /** Whether this relay connects these two nodes, in either order. */
        boolean isBetween(String one, String two) {
            return (nodeId.equals(one) && otherNodeId.equals(two)) || (nodeId.equals(two) && otherNodeId.equals(one));
        }
    }

    record Placed(
            String instanceId,
            String envId,
            String processType,
            String address,
            boolean ready,
            List<Integer> ports,
            String searchLabel,
            NodeNetwork.@Nullable Alias alias,
            List<String> otherNames) {
        Placed(
                String instanceId,
                String envId,
                String processType,
                String address,
                boolean ready,
                List<Integer> ports,
                String searchLabel) {
            this(instanceId, envId, processType, address, ready, ports, searchLabel, null, List.of());
        }

        Placed {
            ports = List.copyOf(ports);
        }
    }

    /** @param proxied the route injects PROXY protocol v2 */
    record Target(String envId, String processType, int port, boolean proxied, boolean udp) {}
}
