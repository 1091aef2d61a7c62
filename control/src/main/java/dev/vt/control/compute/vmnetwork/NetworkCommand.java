package dev.vt.control.compute.vmnetwork;

import org.jspecify.annotations.Nullable;

/** The commands of a network. */
sealed interface NetworkCommand {
    record Create(NetworkDefinition network) implements NetworkCommand {}

    record Update(NetworkDefinition network) implements NetworkCommand {}

    /**
     * Adds a VM to the network.
     *
     * @param ipv6 null for the next free address; likewise {@code ipv4}
     */
    record Join(
            String vmId, @Nullable String ipv6, @Nullable String ipv4) implements NetworkCommand {}

    record Leave(String vmId) implements NetworkCommand {}

    record Delete() implements NetworkCommand {}
}
