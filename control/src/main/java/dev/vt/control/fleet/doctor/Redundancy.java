package dev.vt.control.fleet.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.cluster.membership.ApiName;
import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.fleet.edge.Edge;
import dev.vt.control.fleet.edge.EdgePresence;
import dev.vt.control.fleet.edge.Edges;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeOutage;
import dev.vt.control.fleet.node.NodeState.Admission;
import dev.vt.control.fleet.node.Nodes;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the facts for {@link RedundancyChecks}. Thread-safe. */
public record Redundancy(
        ClusterDomain cluster,
        boolean raft,
        Nodes nodes,
        Edges edges,
        EdgePresence presence,
        Supplier<List<SingleNodeWorkload>> workloads) {
    private static final Duration DNS_TIMEOUT = Duration.ofSeconds(2);

    List<Check> checks() {
        List<Servers.Server> servers = cluster.servers.live();
        List<Servers.Server> voters =
                servers.stream().filter(server -> !raft || server.voter()).toList();
        List<Edge> active = edges.all().stream().filter(Edge::serves).toList();
        return RedundancyChecks.of(new RedundancyChecks.Facts(
                voters.stream()
                        .filter(server -> server.state().equals("online"))
                        .map(Servers.Server::name)
                        .toList(),
                raft ? voters.size() / 2 + 1 : 1,
                active.stream()
                        .filter(edge -> presence.isConnected(edge.id()))
                        .map(Edge::name)
                        .toList(),
                nodes.all().stream()
                        .filter(node -> node.state() == Admission.ACTIVE || node.state() == Admission.DRAINING)
                        .filter(node -> NodeOutage.of(node).isEmpty())
                        .collect(Collectors.toMap(Node::id, Node::name)),
                workloads.get(),
                machineByAddress(servers, active),
                dns(servers.size(), active.size())));
    }

    private static Map<InetAddress, String> machineByAddress(List<Servers.Server> servers, List<Edge> edges) {
        Map<InetAddress, String> machines = new HashMap<>();
        for (Servers.Server server : servers) {
            server.addresses().stream()
                    .flatMap(addresses -> addresses.hosts().stream())
                    .flatMap(Redundancy::literal)
                    .forEach(address -> machines.put(address, server.name()));
        }
        for (Edge edge : edges) {
            edge.addresses()
                    .valueStream()
                    .map(JsonNode::asText)
                    .flatMap(Redundancy::literal)
                    .forEach(address -> machines.put(address, edge.name()));
        }
        return machines;
    }

    private static Stream<InetAddress> literal(String host) {
        try {
            return Stream.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException name) {
            return Stream.empty();
        }
    }

    /** Resolves only the names that could point at several machines. */
    private Map<String, List<InetAddress>> dns(int serverCount, int edgeCount) {
        Map<String, List<InetAddress>> found = new HashMap<>();
        if (serverCount > 1) {
            ApiName.find(cluster.store).ifPresent(name -> found.put(name.domain(), resolve(name.domain())));
        }
        String appDomain = cluster.config.get().edge().appDomain();
        if (edgeCount > 1 && !appDomain.isEmpty()) {
            found.put("*." + appDomain, resolve("vt-doctor." + appDomain));
        }
        return found;
    }

    private static List<InetAddress> resolve(String name) {
        return CompletableFuture.supplyAsync(
                        () -> {
                            try {
                                return List.of(InetAddress.getAllByName(name));
                            } catch (UnknownHostException e) {
                                return List.<InetAddress>of();
                            }
                        },
                        Thread::startVirtualThread)
                .completeOnTimeout(List.of(), DNS_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
