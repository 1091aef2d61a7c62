package dev.vt.runtime.channel;

import java.util.Optional;

/**
 * The identity assigned to a restored guest. The guest also generates a new machine id.
 *
 * @param mac replaces the template's address on its network device; empty if it has no device
 * @param network the new hostname and addresses of a guest that was saved after it was configured; empty for an
 *     unconfigured guest
 */
public record RestoredIdentity(String instanceId, String bootId, Optional<String> mac, Optional<Network> network) {
    /**
     * The new hostname and addresses of a restored guest.
     *
     * @param addresses empty for loopback only
     */
    public record Network(String hostname, Optional<GuestConfig.Network> addresses) {}

    /** Creates the identity of an unconfigured guest. */
    public RestoredIdentity(String instanceId, String bootId, Optional<String> mac) {
        this(instanceId, bootId, mac, Optional.empty());
    }
}
