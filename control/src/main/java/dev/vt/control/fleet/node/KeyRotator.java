package dev.vt.control.fleet.node;

import dev.vt.control.cluster.config.section.NetworkSection;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.overlay.wireguard.PublicKey;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Rotates old WireGuard keys one node at a time, and activates the new keys that nodes report. Nodes repeat the new key
 * in every heartbeat, so a failover loses nothing.
 */
final class KeyRotator implements Reconciler {
    /** The delay before a new key becomes active: long enough for plans to reach every reachable node. */
    static final Duration ACTIVATION_DELAY = Duration.ofSeconds(5);

    private final Nodes nodes;
    private final Heartbeats heartbeats;
    private final Supplier<NetworkSection> config;
    private final Clock clock;

    KeyRotator(Nodes nodes, Heartbeats heartbeats, Supplier<NetworkSection> config, Clock clock) {
        this.nodes = nodes;
        this.heartbeats = heartbeats;
        this.config = config;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "overlay-keys";
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(1);
    }

    @Override
    public ReconcileReport reconcile() {
        Instant now = clock.instant();
        List<Node> members = nodes.all().stream()
                .filter(node -> node.overlayKey().publicKey() != null && node.state() != NodeState.Admission.REVOKED)
                .toList();
        List<SystemMutations.Outcome> outcomes = new ArrayList<>();
        for (Node node : members) {
            if (node.overlayKey().isWanted()) {
                reportedKey(node)
                        .ifPresent(key -> outcomes.add(nodes.activateKey(node.id(), key, now.plus(ACTIVATION_DELAY))));
            }
        }
        if (members.stream().noneMatch(node -> node.overlayKey().isChanging(now))) {
            members.stream()
                    .filter(node -> node.health() == NodeState.Health.ONLINE && isOld(node, now))
                    .findFirst()
                    .ifPresent(node -> outcomes.add(nodes.requestKey(node.id(), now)));
        }
        return ReconcileReport.of(members.size(), outcomes);
    }

    private boolean isOld(Node node, Instant now) {
        return node.overlayKey().since().plus(config.get().keyRotation()).isBefore(now);
    }

    /** Returns the new public key that the node reports. Ignores a malformed key. */
    private Optional<String> reportedKey(Node node) {
        return heartbeats
                .last(node.id())
                .map(last -> last.observed().path("overlay").path("next_key").asText())
                .filter(key -> !key.equals(node.overlayKey().publicKey()))
                .filter(KeyRotator::isKey);
    }

    private static boolean isKey(String text) {
        try {
            return PublicKey.parse(text).toString().equals(text);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
