package dev.vt.control.network.overlay;

import dev.vt.control.cluster.config.section.NetworkSection;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.network.overlay.NetworkFacts.Relay;
import dev.vt.control.network.overlay.OverlayRelays.Known;
import dev.vt.control.network.overlay.RelayDecisions.Step;
import dev.vt.eventlog.Precondition;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Starts a relay between two nodes that cannot reach each other, and stops it when they can again. The timers are in
 * the leader's memory and restart after a failover.
 */
final class RelayReconciler implements Reconciler {
    private final StateReader state;
    private final Nodes nodes;
    private final Heartbeats heartbeats;
    private final SystemMutations system;
    private final Supplier<NetworkSection> config;
    private final Clock clock;
    private final RelayDecisions decisions = new RelayDecisions();

    RelayReconciler(
            StateReader state,
            Nodes nodes,
            Heartbeats heartbeats,
            SystemMutations system,
            Supplier<NetworkSection> config,
            Clock clock) {
        this.state = state;
        this.nodes = nodes;
        this.heartbeats = heartbeats;
        this.system = system;
        this.config = config;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "overlay-relays";
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(2);
    }

    @Override
    public ReconcileReport reconcile() {
        Instant now = clock.instant();
        Map<String, Heartbeats.Last> reported = new TreeMap<>();
        for (Node node : nodes.all()) {
            heartbeats.last(node.id()).ifPresent(last -> reported.put(node.id(), last));
        }
        List<Step> steps = decisions.next(
                new PeerLinks(reported, now),
                state.read(OverlayRelays::known),
                config.get().relay(),
                now);
        return ReconcileReport.of(
                reported.size(),
                steps.stream()
                        .map(step -> switch (step) {
                            case Step.Begin(Relay relay) -> begin(relay);
                            case Step.End(Known relay, String reason) -> end(relay, reason);
                        })
                        .toList());
    }

    private SystemMutations.Outcome begin(Relay relay) {
        return system.asSystem(name(), draft -> {
            String id = draft.newId("relay");
            draft.expect(OverlayRelays.key(id), 0)
                    .require(new Precondition.Claim(
                            "overlay_relay", relay.nodeId() + ":" + relay.otherNodeId(), OverlayRelays.key(id)))
                    .append(OverlayRelays.created(id, relay));
        });
    }

    private SystemMutations.Outcome end(Known relay, String reason) {
        return system.asSystem(
                name(),
                draft -> draft.expect(OverlayRelays.key(relay.id()), relay.version())
                        .require(new Precondition.ReleaseAll(OverlayRelays.key(relay.id())))
                        .append(OverlayRelays.deleted(relay.id(), reason)));
    }
}
