package dev.vt.control.network.overlay;

import dev.vt.control.cluster.config.section.NetworkSection;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeState.Admission;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.network.ipv4.Ipv4Addresses;
import dev.vt.control.network.overlay.NetworkConditions.Condition;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Collects the input of {@link NetworkConditions} and evaluates it. Thread-safe. */
public final class NetworkWatch {
    private final StateReader state;
    private final Nodes nodes;
    private final Heartbeats heartbeats;
    private final Ipv4Addresses ipv4;
    private final Supplier<NetworkSection> config;
    private final Clock clock;

    public NetworkWatch(
            StateReader state,
            Nodes nodes,
            Heartbeats heartbeats,
            Ipv4Addresses ipv4,
            Supplier<NetworkSection> config,
            Clock clock) {
        this.state = state;
        this.nodes = nodes;
        this.heartbeats = heartbeats;
        this.ipv4 = ipv4;
        this.config = config;
        this.clock = clock;
    }

    /** Returns the used share of the IPv4 pool, from 0 to 1; 0 if there is no pool. */
    double ipv4Used() {
        return ipv4.used(config.get(), clock.instant());
    }

    List<Condition> conditions() {
        Instant now = clock.instant();
        Map<String, Heartbeats.Last> reported = new TreeMap<>();
        List<Node> mesh = nodes.all().stream()
                .filter(node -> node.state() == Admission.ACTIVE || node.state() == Admission.DRAINING)
                .toList();
        mesh.forEach(node -> heartbeats.last(node.id()).ifPresent(last -> reported.put(node.id(), last)));
        return NetworkConditions.of(
                new PeerLinks(reported, now), state.read(OverlayRelays::all), mesh.size(), ipv4Used());
    }
}
