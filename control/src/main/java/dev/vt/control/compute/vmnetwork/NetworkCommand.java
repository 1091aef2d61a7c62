package dev.vt.control.compute.vmnetwork;

import org.jspecify.annotations.Nullable;

/** What may be asked of a network. */
sealed interface NetworkCommand {
    record Create(NetworkDefinition network) implements NetworkCommand {}

    record Update(NetworkDefinition network) implements NetworkCommand {}

    /** @param ipv6 null: the next free one, as {@code ipv4} */
    record Join(
            String vmId, @Nullable String ipv6, @Nullable String ipv4) implements NetworkCommand {}

    record Leave(String vmId) implements NetworkCommand {}

    record Delete() implements NetworkCommand {}
}
