package dev.vt.control.server.region;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.cluster.membership.Servers.Server;
import dev.vt.control.compute.placement.WorkloadRegions.Census;
import dev.vt.control.fleet.edge.Edge;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeOutage;
import dev.vt.control.fleet.node.RegionOutages;
import dev.vt.control.fleet.roundtrip.RoundTrips;
import dev.vt.control.server.region.RegionImpact.Outcome;
import dev.vt.control.server.region.RegionStatus.State;
import dev.vt.scheduler.Displacement;
import dev.vt.scheduler.view.DesiredState;
import dev.vt.scheduler.view.GroupView;
import dev.vt.scheduler.view.InstanceStatus;
import dev.vt.scheduler.view.NodeView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The machines in service at one time, from which the status of each region and the impact of its loss follow. Pure.
 *
 * @param connectedEdges their ids
 */
record RegionFacts(
        List<Node> nodes,
        List<Edge> edges,
        Set<String> connectedEdges,
        List<Server> servers,
        String leaderId,
        boolean raft) {
    SortedSet<String> names() {
        SortedSet<String> names = new TreeSet<>();
        nodes.forEach(node -> names.add(node.region()));
        edges.forEach(edge -> names.add(edge.region()));
        servers.forEach(server -> names.add(server.region()));
        names.remove("");
        return names;
    }

    List<String> unassigned() {
        return names().isEmpty()
                ? List.of()
                : Stream.of(
                                nodesIn("").stream().map(Node::name),
                                edgesIn("").stream().map(Edge::name),
                                serversIn("").stream().map(Server::name))
                        .flatMap(names -> names)
                        .distinct()
                        .sorted()
                        .toList();
    }

    State state(String region) {
        List<Node> own = nodesIn(region);
        long online = count(own, RegionFacts::isOnline);
        int serving = count(serversIn(region), RegionFacts::responds) + count(edgesIn(region), this::isConnected);
        if (RegionOutages.unreachable(nodes).contains(region) || (own.isEmpty() && serving == 0)) {
            return State.UNREACHABLE;
        }
        if (!own.isEmpty()
                && own.stream()
                        .allMatch(node -> NodeOutage.of(node)
                                .filter(outage -> outage.kind() != NodeOutage.Kind.SUSPECT)
                                .isPresent())) {
            return State.DOWN;
        }
        return online == own.size()
                        && serving == serversIn(region).size() + edgesIn(region).size()
                ? State.HEALTHY
                : State.DEGRADED;
    }

    RegionStatus status(String region, Census census, RoundTrips trips) {
        return new RegionStatus(
                region,
                state(region),
                region.equals(census.defaultRegion()),
                nodesIn(region).size(),
                count(nodesIn(region), RegionFacts::isOnline),
                edgesIn(region).size(),
                count(edgesIn(region), this::isConnected),
                serversIn(region).size(),
                count(serversIn(region), this::votes),
                serversIn(region).stream().anyMatch(server -> server.id().equals(leaderId)),
                census.snapshot().groups().stream()
                        .mapToInt(group ->
                                instances(census, group, node -> node.region().equals(region)))
                        .sum(),
                census.displacements().stream()
                        .filter(each -> each.from().equals(region))
                        .mapToInt(Displacement::count)
                        .sum(),
                edgesIn(region).stream()
                        .filter(Edge::serves)
                        .flatMap(edge -> edge.addresses().valueStream())
                        .map(JsonNode::asText)
                        .toList(),
                names().stream()
                        .filter(other -> !other.equals(region))
                        .flatMap(other -> trips
                                .between(region, other)
                                .map(trip -> new RegionStatus.RoundTrip(other, trip.toMillis()))
                                .stream())
                        .toList());
    }

    RegionImpact.ControlPlane controlPlaneWithout(String region) {
        int voters = count(servers, this::votes);
        int left = count(
                servers,
                server -> votes(server) && responds(server) && !server.region().equals(region));
        return new RegionImpact.ControlPlane(
                voters, count(serversIn(region), this::votes), raft ? left * 2 > voters : left > 0);
    }

    /** Returns empty if the process has no instance in the region. */
    Optional<RegionImpact.Process> processWithout(
            String region, Census census, GroupView group, Supplier<String> envName) {
        int own = instances(census, group, node -> node.region().equals(region));
        if (own == 0) {
            return Optional.empty();
        }
        int elsewhere = instances(
                census,
                group,
                node -> !node.region().equals(region)
                        && !node.cutOff()
                        && !census.snapshot().lost(node.id()));
        boolean movable = group.spec() != null
                && !group.spec().inPlace()
                && controlPlaneWithout(region).survives();
        Optional<String> fallback = group.regions().fallback().stream()
                .filter(other -> movable && !other.equals(region))
                .filter(other -> census.snapshot().nodes().stream()
                        .anyMatch(node -> node.region().equals(other) && node.isAvailable()))
                .findFirst();
        Outcome outcome = fallback.isPresent() ? Outcome.FAILS_OVER : elsewhere > 0 ? Outcome.REDUCED : Outcome.STOPS;
        return Optional.of(new RegionImpact.Process(
                group.key().envId(),
                envName.get(),
                group.key().processType(),
                own,
                elsewhere,
                outcome,
                fallback.orElse(null)));
    }

    private static int instances(Census census, GroupView group, Predicate<NodeView> where) {
        return count(
                group.instances(),
                instance -> instance.desired() == DesiredState.RUNNING
                        && instance.status() != InstanceStatus.STOPPED
                        && census.snapshot()
                                .node(instance.nodeId())
                                .filter(where)
                                .isPresent());
    }

    List<Node> nodesIn(String region) {
        return nodes.stream().filter(node -> node.region().equals(region)).toList();
    }

    List<Edge> edgesIn(String region) {
        return edges.stream().filter(edge -> edge.region().equals(region)).toList();
    }

    private List<Server> serversIn(String region) {
        return servers.stream().filter(server -> server.region().equals(region)).toList();
    }

    private boolean votes(Server server) {
        return !raft || server.voter();
    }

    private boolean isConnected(Edge edge) {
        return connectedEdges.contains(edge.id());
    }

    private static boolean responds(Server server) {
        return server.state().equals("online");
    }

    private static boolean isOnline(Node node) {
        return NodeOutage.of(node).isEmpty();
    }

    private static <T> int count(List<T> items, Predicate<T> condition) {
        return (int) items.stream().filter(condition).count();
    }
}
