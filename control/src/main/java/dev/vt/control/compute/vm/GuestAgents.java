package dev.vt.control.compute.vm;

import dev.vt.api.node.GuestSetup;
import dev.vt.control.compute.vm.state.VmLocation;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.fleet.node.Heartbeats;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the state of QEMU guest agents from the heartbeats of their nodes. Thread-safe. */
final class GuestAgents {
    enum State {
        /** It answered the node's last request. */
        RESPONDING,
        /** The guest has opened the agent's port, but does not answer. */
        NOT_RESPONDING,
        /** Nothing in the guest has opened the port. */
        NOT_RUNNING,
        /** An earlier release started the VM. It gets the port at its next start. */
        RESTART_REQUIRED,
        /** The node has not reported on this run of the VM. */
        UNKNOWN
    }

    private final Heartbeats heartbeats;

    GuestAgents(Heartbeats heartbeats) {
        this.heartbeats = heartbeats;
    }

    /** Returns null unless the VM boots by firmware and is running. */
    @Nullable
    State state(Vm vm, VmViews.KnownStatus known) {
        VmLocation place = vm.place();
        if (place == null || vm.definition().image().firmware() == null || vm.status() != VmStatus.RUNNING) {
            return null;
        }
        String reported = heartbeats
                .last(place.nodeId())
                .filter(last -> known.status().equals(VmStatus.RUNNING.word()))
                .map(last -> last.observed().path(GuestSetup.OBSERVED_AGENTS).path(vm.id()))
                .filter(agent -> agent.path("run_epoch").asInt() == vm.runEpoch())
                .map(agent -> agent.path("state").asText())
                .orElse("");
        return Stream.of(State.values())
                .filter(state -> state.name().equalsIgnoreCase(reported))
                .findFirst()
                .orElse(State.UNKNOWN);
    }
}
