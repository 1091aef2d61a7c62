package dev.vt.control.compute.vm.scheduling;

import dev.vt.control.compute.placement.VmPlacements;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vm.state.VmCommand;
import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.compute.vm.state.VmLocation;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.scheduler.view.Resources;
import dev.vt.scheduler.vm.Preemption;
import dev.vt.scheduler.vm.VmDemand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops preemptible VMs of lower priority for a VM that lacks memory. Runs on the VM scheduler's thread only. */
final class VmPreemptions {
    private static final Logger log = LoggerFactory.getLogger(VmPreemptions.class);

    private final Vms vms;
    private final SystemMutations mutations;

    VmPreemptions(Vms vms, SystemMutations mutations) {
        this.vms = vms;
        this.mutations = mutations;
    }

    /** Stops nothing if that would not let the VM fit, or if enough VMs are already stopping. */
    void freeMemoryFor(Vm waiting, VmDemand demand, VmPlacements.View view) {
        Map<String, Vm> byId = new HashMap<>();
        List<Preemption.Candidate> candidates = new ArrayList<>();
        for (Vm vm : vms.all()) {
            boolean stopping = vm.status() == VmStatus.STOPPING;
            boolean runs = vm.status() == VmStatus.STARTING
                    || vm.status() == VmStatus.RUNNING
                    || vm.status() == VmStatus.PAUSED;
            VmLocation place = vm.place();
            if (place != null && (stopping || (runs && vm.placement().preemptible() && vm.operation() == null))) {
                Resources size = vm.definition().resources();
                byId.put(vm.id(), vm);
                candidates.add(new Preemption.Candidate(
                        vm.id(),
                        place.nodeId(),
                        new Resources(size.cpuMillis(), size.memoryBytes() + place.overheadBytes(), 0),
                        view.policies().named(vm.placement().policy()).priority(),
                        stopping));
            }
        }
        List<Vm> victims = Preemption.victims(view.planner(), demand, candidates).orElse(List.of()).stream()
                .map(victim -> Objects.requireNonNull(byId.get(victim.id())))
                .toList();
        if (!victims.isEmpty()) {
            stop(victims, waiting);
        }
    }

    private void stop(List<Vm> victims, Vm waiting) {
        SystemMutations.Outcome outcome = mutations.asSystem("scheduler", draft -> {
            draft.expect(waiting.key(), waiting.row().resourceVersion());
            for (Vm victim : victims) {
                draft.expect(victim.key(), victim.row().resourceVersion());
                Vm.decide(draft, victim.id(), victim.state(), new VmCommand.Stop(null));
                draft.append(Vm.encode(
                        victim.id(), new VmEvent.PlacementSet(victim.placement().preemptedFor(waiting.id()))));
            }
        });
        if (outcome instanceof SystemMutations.Outcome.Applied) {
            victims.forEach(victim -> log.info("vm preempted vm={} for={}", victim.id(), waiting.id()));
        }
    }
}
