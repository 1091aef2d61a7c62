package dev.vt.control.compute.vmnetwork;

import java.util.List;

/** The state of a network that {@link NetworkDecider} works on. */
sealed interface NetworkState {
    record Absent() implements NetworkState {}

    /**
     * The network exists.
     *
     * @param members sorted by VM id
     */
    record Live(NetworkDefinition network, List<NetworkMember> members) implements NetworkState {
        public Live {
            members = List.copyOf(members);
        }
    }

    record Gone() implements NetworkState {}
}
