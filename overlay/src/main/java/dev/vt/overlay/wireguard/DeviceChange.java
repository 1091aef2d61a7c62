package dev.vt.overlay.wireguard;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A change to a device, applied in order. A peer that is put gets exactly the given prefixes, which are taken from any
 * other peer.
 *
 * @param key the device's new key, if it changes
 * @param port the new UDP port, if it changes
 */
public record DeviceChange(Optional<KeyPair> key, OptionalInt port, List<PeerChange> peers) {
    public DeviceChange {
        peers = List.copyOf(peers);
    }

    public boolean isEmpty() {
        return key.isEmpty() && port.isEmpty() && peers.isEmpty();
    }

    /** A change to one peer. */
    public sealed interface PeerChange {
        /** Adds or updates a peer. Without an endpoint, the current one is retained. */
        record Put(Peer peer) implements PeerChange {}

        record Remove(PublicKey key) implements PeerChange {}
    }
}
