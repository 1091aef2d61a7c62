package dev.vt.control.compute.vmnetwork;

import java.util.List;

/** What a network is, by its events. */
sealed interface NetworkState {
    record Absent() implements NetworkState {}

    /** @param members by VM id */
    record Live(NetworkDefinition network, List<NetworkMember> members) implements NetworkState {
        public Live {
            members = List.copyOf(members);
        }
    }

    record Gone() implements NetworkState {}
}
