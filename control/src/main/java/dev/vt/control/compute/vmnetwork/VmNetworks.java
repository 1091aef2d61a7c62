package dev.vt.control.compute.vmnetwork;

import dev.vt.api.node.NodeNetwork.Segment;
import dev.vt.api.node.NodeNetwork.Station;
import dev.vt.api.node.WorkloadSpec.Joined;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.framework.resource.StateReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/** The facade for VM networks. Thread-safe. */
public final class VmNetworks {
    private final StateReader state;

    VmNetworks(StateReader state) {
        this.state = state;
    }

    /** Returns the interfaces other than {@code eth0}, by VM id. */
    public static Map<String, List<Joined>> interfaces(Handle handle) {
        Map<String, List<Joined>> out = new TreeMap<>();
        for (Network network : live(handle)) {
            NetworkDefinition definition = network.definition();
            for (NetworkMember member : network.members()) {
                out.computeIfAbsent(member.vmId(), vm -> new ArrayList<>())
                        .add(new Joined(
                                network.row().id(),
                                network.mac(member.vmId()),
                                definition.mtu(),
                                member.ipv6() + "/" + definition.cidr6().length(),
                                definition.cidr4() == null
                                        ? null
                                        : member.ipv4() + "/"
                                                + definition.cidr4().length(),
                                definition.lan()));
            }
        }
        return out;
    }

    /**
     * Returns the private networks of a node's VMs, with their members on other nodes, sorted by id.
     *
     * @param nodes the overlay addresses of nodes, by node id
     */
    public static List<Segment> segments(Handle handle, String nodeId, Map<String, String> nodes) {
        List<Network> networks = live(handle).stream()
                .filter(network ->
                        !network.members().isEmpty() && network.definition().lan() == null)
                .toList();
        if (networks.isEmpty()) {
            return List.of();
        }
        Map<String, String> homes = Vms.nodes(handle);
        // A VM that is live-migrating to this node needs its networks on arrival.
        Set<String> incoming = Vms.migratingTo(handle, nodeId);
        return networks.stream()
                .filter(network -> network.members().stream()
                        .anyMatch(
                                member -> nodeId.equals(homes.get(member.vmId())) || incoming.contains(member.vmId())))
                .map(network -> segment(network, nodeId, homes, nodes))
                .toList();
    }

    private static Segment segment(
            Network network, String nodeId, Map<String, String> homes, Map<String, String> nodes) {
        NetworkDefinition definition = network.definition();
        if (definition.span() == NetworkDefinition.Span.NODE) {
            return Segment.ofOneNode(network.row().id(), definition.mtu());
        }
        return new Segment(
                network.row().id(),
                definition.vni(),
                definition.mtu(),
                network.members().stream()
                        .filter(member -> !nodeId.equals(homes.get(member.vmId())))
                        .flatMap(member -> Optional.ofNullable(homes.get(member.vmId()))
                                .map(nodes::get)
                                .map(address -> station(network, member, address))
                                .stream())
                        .toList());
    }

    private static Station station(Network network, NetworkMember member, String nodeAddress) {
        return new Station(
                network.mac(member.vmId()),
                nodeAddress,
                Stream.concat(Stream.of(member.ipv6()), Stream.ofNullable(member.ipv4()))
                        .toList());
    }

    static List<Network> live(Handle handle) {
        return handle.createQuery("SELECT * FROM networks WHERE deleted_at IS NULL ORDER BY id")
                .map((row, context) -> Network.of(row))
                .list();
    }

    /** Returns the network even if it is deleted. */
    static Optional<Network> find(Handle handle, String id) {
        return handle.createQuery("SELECT * FROM networks WHERE id = :id")
                .bind("id", id)
                .map((row, context) -> Network.of(row))
                .findOne();
    }

    static List<Network> withVm(Handle handle, String vmId) {
        return live(handle).stream()
                .filter(network -> network.members().stream()
                        .anyMatch(member -> member.vmId().equals(vmId)))
                .toList();
    }

    Optional<Network> find(String id) {
        return state.read(handle -> find(handle, id));
    }

    /** Returns the number of networks that a VM is in. */
    int countOf(String vmId) {
        return state.read(handle -> withVm(handle, vmId)).size();
    }

    /** Returns the next VXLAN network identifier. Identifiers are never reused. */
    int nextVni() {
        return state.read(handle -> handle.createQuery("SELECT COALESCE(MAX(vni), 0) + 1 FROM networks")
                .mapTo(Integer.class)
                .one());
    }
}
