package dev.vt.overlay.wireguard;

import dev.vt.overlay.address.Ipv6Prefix;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The configuration of a peer.
 *
 * @param endpoint where to send its packets; if empty, the source of its own packets
 * @param allowed the prefixes routed to it and accepted from it; a prefix belongs to only one peer
 * @param keepaliveSeconds 0 disables keepalives
 */
public record Peer(
        PublicKey key, Optional<InetSocketAddress> endpoint, SortedSet<Ipv6Prefix> allowed, int keepaliveSeconds) {
    public Peer {
        allowed = new TreeSet<>(allowed);
        if (keepaliveSeconds < 0 || keepaliveSeconds > 0xffff) {
            throw new IllegalArgumentException("keepalive out of range: " + keepaliveSeconds + " s");
        }
    }

    Peer withEndpoint(Optional<InetSocketAddress> other) {
        return new Peer(key, other, allowed, keepaliveSeconds);
    }
}
