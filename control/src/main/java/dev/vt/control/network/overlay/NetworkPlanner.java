package dev.vt.control.network.overlay;

import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodeNetwork.Environment;
import dev.vt.api.node.NodeNetwork.Member;
import dev.vt.api.node.NodeNetwork.OwnKey;
import dev.vt.api.node.NodeNetwork.Peer;
import dev.vt.api.node.NodeNetwork.Region;
import dev.vt.api.node.NodeNetwork.RoutedPort;
import dev.vt.control.cluster.config.section.NetworkSection;
import dev.vt.control.fleet.node.OverlayKey;
import dev.vt.control.network.egress.Egress;
import dev.vt.control.network.overlay.NetworkFacts.Host;
import dev.vt.control.network.overlay.NetworkFacts.Placed;
import dev.vt.control.network.overlay.NetworkFacts.Relay;
import dev.vt.overlay.address.Subnet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes one node's network configuration. Pure: equal facts give equal results. */
final class NetworkPlanner {
    /** The keepalive between relayed nodes. It is short so that they quickly notice when the direct path returns. */
    private static final int RELAYED_KEEPALIVE_S = 5;

    private NetworkPlanner() {}

    /** Returns empty if there is no such node. */
    static Optional<NodeNetwork> plan(String nodeId, NetworkFacts facts, NetworkSection config) {
        return facts.nodes().stream()
                .filter(node -> node.nodeId().equals(nodeId))
                .findFirst()
                .map(node -> new NodeNetwork(
                        Subnet.ofCluster(facts.prefix()).prefix().toString(),
                        node.address(),
                        node.block(),
                        settings(config),
                        peers(node, facts, config),
                        environments(facts, config),
                        routedPorts(facts),
                        allowances(facts),
                        facts.underlay().stream().distinct().sorted().toList(),
                        ownKey(node),
                        facts.segments(),
                        regions(node, facts.nodes())));
    }

    /** The filter sees the target port of an alias, so a policy for the alias's port also opens that. */
    private static List<NodeNetwork.Allowance> allowances(NetworkFacts facts) {
        List<NodeNetwork.Allowance> all = new ArrayList<>(facts.allowances());
        for (Placed instance : facts.instances()) {
            if (instance.alias() instanceof NodeNetwork.Alias alias) {
                facts.allowances().stream()
                        .filter(each -> each.toEnvId().equals(instance.envId()) && each.port() == alias.port())
                        .forEach(each -> all.add(
                                new NodeNetwork.Allowance(each.fromEnvId(), each.toEnvId(), alias.targetPort())));
            }
        }
        return all.stream().distinct().toList();
    }

    /** Lists the node's own region first. The agent orders the others by distance. */
    private static List<Region> regions(Host self, List<Host> nodes) {
        if (self.region().isEmpty()) {
            return List.of();
        }
        return nodes.stream()
                .filter(node -> !node.region().isEmpty())
                .collect(Collectors.groupingBy(Host::region))
                .entrySet()
                .stream()
                .map(each -> new Region(
                        each.getKey(),
                        each.getValue().stream().map(Host::nodeId).toList(),
                        each.getValue().stream().map(Host::block).toList()))
                .sorted(Comparator.comparing((Region region) -> !region.name().equals(self.region()))
                        .thenComparing(Region::name))
                .toList();
    }

    private static @Nullable OwnKey ownKey(Host node) {
        OverlayKey key = node.key();
        return key.publicKey() == null
                ? null
                : new OwnKey(key.publicKey(), key.generation(), key.wantedGeneration(), switchAt(key));
    }

    private static @Nullable String switchAt(OverlayKey key) {
        return key.switchAt() == null ? null : key.switchAt().toString();
    }

    private static List<Peer> peers(Host self, NetworkFacts facts, NetworkSection config) {
        if (!isMember(self)) {
            return List.of();
        }
        List<Host> others = facts.nodes().stream()
                .filter(NetworkPlanner::isMember)
                .filter(node -> !node.nodeId().equals(self.nodeId()))
                .toList();
        Map<String, String> relayed = relayed(self, others, facts.relays());
        Map<String, List<Host>> behind = others.stream()
                .collect(Collectors.groupingBy(node -> relayed.getOrDefault(node.nodeId(), node.nodeId())));
        return others.stream()
                .map(node -> new Peer(
                        node.nodeId(),
                        node.address(),
                        Objects.requireNonNull(node.key().publicKey()),
                        node.key().generation(),
                        endpoints(node, config.wireguardPort()),
                        allowed(behind.getOrDefault(node.nodeId(), List.of())),
                        relayed.containsKey(node.nodeId())
                                ? RELAYED_KEEPALIVE_S
                                : self.nat() ? seconds(config.keepalive()) : 0,
                        node.key().previousKey(),
                        switchAt(node.key())))
                .toList();
    }

    /** Maps each relayed peer to its relay node. Ignores relay nodes that have left the mesh. */
    private static Map<String, String> relayed(Host self, List<Host> others, List<Relay> relays) {
        Set<String> members = others.stream().map(Host::nodeId).collect(Collectors.toSet());
        Map<String, String> out = new TreeMap<>();
        for (String other : members) {
            relays.stream()
                    .filter(relay -> relay.isBetween(self.nodeId(), other) && members.contains(relay.viaNodeId()))
                    .findFirst()
                    .ifPresent(relay -> out.put(other, relay.viaNodeId()));
        }
        return out;
    }

    /**
     * Returns a peer's allowed IPs: its own prefixes, unless it is reached through a relay, and those of the peers that
     * it relays.
     */
    private static List<String> allowed(List<Host> reachedThroughPeer) {
        return reachedThroughPeer.stream()
                .flatMap(each -> Stream.concat(
                        Stream.of(each.address() + "/128", each.block()),
                        each.guests().stream().map(address -> address + "/128")))
                .toList();
    }

    private static NodeNetwork.Settings settings(NetworkSection config) {
        return new NodeNetwork.Settings(
                config.wireguardPort(),
                config.mtu(),
                seconds(config.echoEvery()),
                config.echoMissesDegraded(),
                config.echoMissesDown(),
                seconds(config.dnsTtl()),
                seconds(config.dnsNegativeTtl()),
                config.flowsPerInstance(),
                config.newFlowsPerSecond(),
                config.egressNat().equals("always") ? true : null,
                config.egressMail() ? true : null,
                config.allowedPrivateRanges());
    }

    private static int seconds(Duration duration) {
        return Math.toIntExact(duration.toSeconds());
    }

    private static boolean isMember(Host node) {
        return node.inMesh() && node.key().publicKey() != null;
    }

    /** Lists IPv6 endpoints first. */
    private static List<String> endpoints(Host node, int port) {
        List<String> out = new ArrayList<>();
        node.underlay().stream()
                .filter(address -> address.indexOf(':') >= 0)
                .forEach(address -> out.add("[" + address + "]:" + port));
        node.underlay().stream()
                .filter(address -> address.indexOf(':') < 0)
                .forEach(address -> out.add(address + ":" + port));
        return out;
    }

    private static List<Environment> environments(NetworkFacts facts, NetworkSection config) {
        Map<String, List<Member>> members = new TreeMap<>();
        Map<String, String> labels = facts.environments().stream()
                .collect(Collectors.toMap(NetworkFacts.Env::envId, NetworkFacts.Env::label));
        for (Placed instance : facts.instances()) {
            members.computeIfAbsent(instance.envId(), env -> new ArrayList<>())
                    .add(new Member(
                            instance.instanceId(),
                            instance.processType(),
                            instance.address(),
                            instance.ready(),
                            instance.ports().stream().distinct().sorted().toList(),
                            instance.searchLabel().equals(labels.get(instance.envId())) ? null : instance.searchLabel(),
                            instance.alias(),
                            instance.otherNames()));
        }
        Egress limit = Egress.clusterLimit(config);
        return facts.environments().stream()
                .map(env -> {
                    Egress egress = env.egress().within(limit);
                    return new Environment(
                            env.envId(),
                            env.label(),
                            config.internal().equals("allow"),
                            egress.mode() != Egress.Mode.NONE,
                            egress.mode() == Egress.Mode.LIST ? egress.destinations() : null,
                            egress.ipv4() ? true : null,
                            members.getOrDefault(env.envId(), List.of()),
                            env.formerLabels().stream().sorted().toList());
                })
                .toList();
    }

    private static List<RoutedPort> routedPorts(NetworkFacts facts) {
        Map<RoutedPort, Boolean> proxied = new TreeMap<>(Comparator.comparing(RoutedPort::address)
                .thenComparingInt(RoutedPort::port)
                .thenComparing(RoutedPort::udp));
        for (NetworkFacts.Target target : facts.targets()) {
            for (Placed instance : facts.instances()) {
                if (instance.envId().equals(target.envId())
                        && instance.processType().equals(target.processType())) {
                    // One route that injects the PROXY header is enough to restrict the port; otherwise the workload
                    // would trust forged headers.
                    proxied.merge(
                            new RoutedPort(instance.address(), target.port(), false, target.udp()),
                            target.proxied(),
                            Boolean::logicalOr);
                }
            }
        }
        return proxied.entrySet().stream()
                .map(each -> new RoutedPort(
                        each.getKey().address(),
                        each.getKey().port(),
                        each.getValue(),
                        each.getKey().udp()))
                .toList();
    }
}
