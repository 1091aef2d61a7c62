package dev.vt.overlay.mesh;

import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodeNetwork.OwnKey;
import dev.vt.api.node.NodeNetwork.Peer;
import dev.vt.overlay.wireguard.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Selects a peer's active key during a rotation. One key is active at a time, and all nodes with the plan select the
 * same one. Pure.
 */
final class PeerKeys {
    private PeerKeys() {}

    static PublicKey activeKey(Peer peer, Instant now) {
        String previous = peer.previousKey();
        String switchAt = peer.switchAt();
        return previous != null && switchAt != null && now.isBefore(Instant.parse(switchAt))
                ? PublicKey.parse(previous)
                : PublicKey.parse(peer.publicKey());
    }

    /** Returns the time until the next key in the plan becomes active, or empty if no switch is pending. */
    static Optional<Duration> nextSwitch(NodeNetwork network, Instant now) {
        List<Instant> later = new ArrayList<>();
        network.peers().forEach(peer -> addIfLater(later, peer.switchAt(), now));
        OwnKey own = network.key();
        if (own != null) {
            addIfLater(later, own.switchAt(), now);
        }
        return later.stream().min(Instant::compareTo).map(at -> Duration.between(now, at));
    }

    private static void addIfLater(List<Instant> out, @Nullable String moment, Instant now) {
        if (moment != null && now.isBefore(Instant.parse(moment))) {
            out.add(Instant.parse(moment));
        }
    }
}
