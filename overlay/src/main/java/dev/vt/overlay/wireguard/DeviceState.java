package dev.vt.overlay.wireguard;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The current state of a device.
 *
 * @param publicKey the device's public key; empty if it has no key yet
 * @param port the UDP port; 0 if none is set
 */
public record DeviceState(Optional<PublicKey> publicKey, int port, List<PeerState> peers) {
    public DeviceState {
        peers = List.copyOf(peers);
    }

    /**
     * The current state of a peer.
     *
     * @param peer its configuration, with the endpoint in use
     * @param lastHandshake the time of the last handshake, if any
     */
    public record PeerState(Peer peer, Optional<Instant> lastHandshake, long receivedBytes, long sentBytes) {}
}
