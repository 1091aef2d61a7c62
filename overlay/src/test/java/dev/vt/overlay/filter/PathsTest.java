package dev.vt.overlay.filter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodeNetwork.Allowance;
import dev.vt.api.node.NodeNetwork.Destination;
import dev.vt.api.node.NodeNetwork.Environment;
import dev.vt.api.node.NodeNetwork.Member;
import dev.vt.api.node.NodeNetwork.RoutedPort;
import dev.vt.overlay.Networks;
import dev.vt.overlay.address.Ipv6Prefix;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/**
 * Checks {@link Paths} against an independent, literal implementation of the isolation rules. {@link FilterPacketsTest}
 * checks it against real packets.
 */
class PathsTest {
    private static final List<String> INSTANCES =
            List.of("fd00:0:0:0:101::1", "fd00:0:0:0:101::2", "fd00:0:0:0:102::1", "fd00:0:0:0:102::2");
    private static final List<String> OTHERS = List.of(
            "fd00::1",
            "fd00::2",
            "fd00:0:0:0:1::53",
            "fd00:0:0:0:1::55",
            "fd00:0:0:0:103::9",
            "fd99::1",
            "fe80::1",
            "2001:db8::1",
            "2001:db8:1::1",
            "64:ff9b::801:101",
            "64:ff9b::a01:101",
            "64:ff9b::a9fe:a9fe",
            "64:ff9b::801:109");
    private static final int[] PORTS = {25, 53, 80, 81};

    @Property(tries = 300)
    void explanationsMatchTheFilterRules(@ForAll long seed) {
        NodeNetwork network = network(new Random(seed));
        Paths paths = new Paths(network);
        List<String> targets = new ArrayList<>(INSTANCES);
        targets.addAll(OTHERS);
        List<String> sources = new ArrayList<>(INSTANCES);
        sources.add("fd00::1");
        sources.add("fd00::2");
        for (String from : sources) {
            for (String to : targets) {
                // The filter does not restrict a host's other traffic.
                if (!from.equals(to) && (INSTANCES.contains(from) || INSTANCES.contains(to))) {
                    for (int port : PORTS) {
                        assertThat(paths.decide(Ipv6Prefix.parse(from), Ipv6Prefix.parse(to), port)
                                        .allows())
                                .as("%s to %s port %d in %s", from, to, port, network)
                                .isEqualTo(allowed(network, from, to, port));
                    }
                }
            }
        }
    }

    private static boolean allowed(NodeNetwork network, String from, String to, int port) {
        boolean isRouted =
                network.routedPorts().stream().anyMatch(each -> each.address().equals(to) && each.port() == port);
        boolean isProxied = network.routedPorts().stream()
                .anyMatch(each -> each.address().equals(to) && each.port() == port && each.proxied());
        if (from.equals(network.address())) {
            return INSTANCES.contains(to); // a node reaches its own instances
        }
        if (!INSTANCES.contains(from)) {
            return isRouted; // an edge reaches only routed ports
        }
        if (to.equals("fd00:0:0:0:1::53")) {
            return port == 53; // only DNS to the resolver
        }
        Environment source = env(network, from);
        if (INSTANCES.contains(to)) {
            Environment target = env(network, to);
            boolean open = source.equals(target)
                    ? source.internal() // same environment
                    : network.allowances()
                            .contains(new Allowance(source.envId(), target.envId(), port)); // needs a network policy
            return open && !isProxied; // PROXY protocol ports are for edges only
        }
        boolean isIpv4 = to.startsWith("64:ff9b::");
        if (!to.startsWith("2001:") && !isIpv4) {
            return false; // hosts, link-local and unassigned addresses
        }
        if (isIpv4 && (!Boolean.TRUE.equals(source.ipv4()) || !to.equals("64:ff9b::801:101"))) {
            return false; // IPv4 egress disabled, or a private or host address
        }
        return source.egress()
                && port != 25
                && (source.egressTo() == null
                        || (!isIpv4
                                && source.egressTo().stream()
                                        .anyMatch(each -> each.port() == port
                                                && (each.cidr().equals("2001:db8::/32")
                                                        || to.equals("2001:db8:1::1")))));
    }

    private static Environment env(NodeNetwork network, String address) {
        return network.environments().stream()
                .filter(env -> env.members().stream()
                        .anyMatch(member -> member.address().equals(address)))
                .findFirst()
                .orElseThrow();
    }

    private static NodeNetwork network(Random random) {
        List<List<Member>> members = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        List<RoutedPort> routed = new ArrayList<>();
        for (String address : INSTANCES) {
            members.get(random.nextInt(3)).add(new Member("inst_" + address, "web", address, true, List.of(80, 81)));
            for (int port : PORTS) {
                if (random.nextInt(3) == 0) {
                    routed.add(new RoutedPort(address, port, random.nextBoolean()));
                }
            }
        }
        List<Environment> envs = new ArrayList<>();
        List<Allowance> allowances = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            List<Destination> listed = new ArrayList<>();
            for (int port : PORTS) {
                if (random.nextBoolean()) {
                    listed.add(new Destination(random.nextBoolean() ? "2001:db8::/32" : "2001:db8:1::/48", port));
                }
            }
            envs.add(new Environment(
                    "env_" + i,
                    "e" + i + ".app.org",
                    random.nextBoolean(),
                    random.nextInt(4) > 0,
                    random.nextBoolean() ? listed : null,
                    random.nextBoolean(),
                    members.get(i)));
            for (int j = 0; j < 3; j++) {
                for (int port : PORTS) {
                    if (i != j && random.nextInt(3) == 0) {
                        allowances.add(new Allowance("env_" + i, "env_" + j, port));
                    }
                }
            }
        }
        return Networks.of(List.of(), envs, routed, allowances, List.of("fd99::1", "8.1.1.9"));
    }
}
