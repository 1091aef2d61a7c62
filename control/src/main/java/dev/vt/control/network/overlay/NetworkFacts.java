package dev.vt.control.network.overlay;

import dev.vt.api.node.NodeNetwork.Allowance;
import dev.vt.api.node.NodeNetwork.Segment;
import dev.vt.control.fleet.node.OverlayKey;
import dev.vt.control.network.egress.Egress;
import java.util.List;

/**
 * What the planner decides from, of one moment.
 *
 * @param prefix the cluster's
 * @param nodes all that have not left, by id
 * @param environments that have an instance on the node, and those that a policy connects with them, by id
 * @param instances of these environments, unfinished, by id
 * @param targets of the living routes of these environments
 * @param allowances of these environments (P8)
 * @param relays in force (O11)
 * @param underlay addresses of hosts, IPv6 or IPv4
 * @param segments networks that VMs of the node are in, by id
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
     * @param inMesh active or draining (O13)
     * @param key of WireGuard
     * @param nat behind an address translator: keeps its way open by itself (O8)
     * @param guests addresses of VMs that moved there from the block of another node
     */
    record Host(
            String nodeId,
            String address,
            String block,
            boolean inMesh,
            OverlayKey key,
            List<String> underlay,
            boolean nat,
            List<String> guests) {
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
            this(nodeId, address, block, inMesh, key, underlay, nat, List.of());
        }
    }

    /**
     * @param label {@code <env>.<app>.<org>}
     * @param egress as it asked for
     */
    record Env(String envId, String label, Egress egress) {}

    /** Two nodes that do not reach each other, and the one that reaches both. */
    record Relay(String nodeId, String otherNodeId, String viaNodeId) {
        /** Whether it is in force between these two. */
        boolean isBetween(String one, String two) {
            return (nodeId.equals(one) && otherNodeId.equals(two)) || (nodeId.equals(two) && otherNodeId.equals(one));
        }
    }

    record Placed(
            String instanceId, String envId, String processType, String address, boolean ready, List<Integer> ports) {
        Placed {
            ports = List.copyOf(ports);
        }
    }

    /** @param proxied the route injects PROXY protocol v2 */
    record Target(String envId, String processType, int port, boolean proxied) {}
}
