package dev.vt.control.compute.vm.scheduling;

import dev.vt.api.node.DataDisk;
import dev.vt.api.node.VmBackupJob;
import dev.vt.control.compute.placement.VmPlacements;
import dev.vt.control.compute.policy.Policies;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vm.state.VmCommand;
import dev.vt.control.compute.vm.state.VmDecider;
import dev.vt.control.compute.vm.state.VmDesired;
import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.compute.vm.state.VmLocation;
import dev.vt.control.compute.vm.state.VmRestore;
import dev.vt.control.compute.vmdisk.Disk;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.scheduler.placement.Placement;
import dev.vt.scheduler.view.Reasons;
import dev.vt.scheduler.view.Resources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Assigns a node and memory to each VM that is waiting to start, and an address at its first start. Each VM gets its
 * own batch, which the event log rejects if a concurrent change took the capacity or the address, or placed another VM that a policy may select. Runs on its
 * reconciler thread only.
 */
public final class VmScheduler implements Reconciler {
    private static final Logger log = LoggerFactory.getLogger(VmScheduler.class);
    private static final Duration PERIOD = Duration.ofSeconds(30);
    private static final int MAX_DETAIL = 512;
    /**
     * The period while a VM is waiting, because capacity can become free without an event that wakes this reconciler.
     */
    private static final Duration WHILE_WAITING = Duration.ofSeconds(5);

    private final Vms vms;
    private final VmPlacements placements;
    private final SystemMutations mutations;
    private final VmPreemptions preemptions;
    private volatile Duration untilNext = PERIOD;

    public VmScheduler(Vms vms, VmPlacements placements, SystemMutations mutations) {
        this.vms = vms;
        this.placements = placements;
        this.mutations = mutations;
        this.preemptions = new VmPreemptions(vms, mutations);
    }

    @Override
    public String name() {
        return "vm-scheduler";
    }

    @Override
    public Duration period() {
        return untilNext;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals(VmEvent.DESIRED_STATE_SET)
                || eventType.equals(VmEvent.STATUS_CHANGED)
                || eventType.equals("instance.status_changed")
                || eventType.startsWith("placement_policy.")
                || eventType.equals("vm.placement_set")
                || eventType.startsWith("node.")
                || eventType.startsWith("config.");
    }

    @Override
    public ReconcileReport reconcile() {
        List<Vm> waiting = vms.waiting();
        if (waiting.isEmpty()) {
            untilNext = PERIOD;
            return ReconcileReport.NOTHING;
        }
        VmPlacements.View view = placements.read();
        int changed = 0;
        List<String> problems = new ArrayList<>();
        for (Vm vm : byPriority(waiting, view.policies())) {
            VmPlacements.Wanted wanted = wanted(vm, vms.disks(vm.id()));
            Placement placement = view.place(wanted);
            switch (append(vm, placement, view)) {
                case SystemMutations.Outcome.Applied applied -> {
                    changed++;
                    log.info("vm scheduled vm={} placement={}", vm.id(), placement);
                }
                case SystemMutations.Outcome.Unchanged unchanged -> {}
                case SystemMutations.Outcome.Refused(Problem problem) ->
                    problems.add(vm.id() + ": " + problem.code().code());
            }
            if (placement instanceof Placement.Blocked blocked
                    && blocked.reason().equals(Reasons.NO_CAPACITY_MEMORY)) {
                preemptions.freeMemoryFor(vm, view.demand(wanted), view);
            } else if (placement instanceof Placement.Placed) {
                view = placements.read();
            }
        }
        untilNext = problems.isEmpty() ? WHILE_WAITING : Duration.ofSeconds(1);
        return new ReconcileReport(waiting.size(), changed, problems);
    }

    /** The sort is stable, so the largest VMs still come first within a priority. */
    private static List<Vm> byPriority(List<Vm> waiting, Policies policies) {
        return waiting.stream()
                .sorted(Comparator.comparingInt(
                        vm -> -policies.named(vm.placement().policy()).priority()))
                .toList();
    }

    static VmPlacements.Wanted wanted(Vm vm, List<Disk> disks) {
        VmRestore restore = vm.restore();
        if (restore != null) {
            return wantedForRestore(vm, restore);
        }
        VmLocation place = vm.place();
        Resources all = vm.definition().resources();
        return new VmPlacements.Wanted(
                vm.id(),
                // An existing disk is already reserved.
                place == null ? all : new Resources(all.cpuMillis(), all.memoryBytes(), 0),
                vm.requiredDriver(),
                vm.definition().image().architectures(),
                Stream.concat(
                                vm.capabilities().stream(),
                                disks.isEmpty() ? Stream.empty() : Stream.of(DataDisk.CAPABILITY))
                        .toList(),
                vm.homeNodeId(disks));
    }

    /** A VM that is being restored is not bound to the node of its previous disks. */
    private static VmPlacements.Wanted wantedForRestore(Vm vm, VmRestore restore) {
        VmLocation place = vm.place();
        Resources all = vm.definition().resources();
        boolean runs = vm.desired() == VmDesired.RUNNING;
        boolean stays = place != null && place.nodeId().equals(restore.nodeId());
        return new VmPlacements.Wanted(
                vm.id(),
                new Resources(runs ? all.cpuMillis() : 0, runs ? all.memoryBytes() : 0, stays ? 0 : all.diskBytes()),
                vm.requiredDriver(),
                List.of(restore.from().arch()),
                Stream.concat(vm.capabilities().stream(), Stream.of(VmBackupJob.CAPABILITY))
                        .toList(),
                restore.nodeId());
    }

    private SystemMutations.Outcome append(Vm vm, Placement placement, VmPlacements.View view) {
        int[] attempts = {0};
        return mutations.asSystem("scheduler", draft -> {
            if (attempts[0]++ > 0) {
                draft.refuse(Problem.of(ErrorCode.CONCURRENT_UPDATE, "the VM changed while it was being placed"));
                return;
            }
            draft.expect(vm.key(), vm.row().resourceVersion());
            switch (placement) {
                case Placement.Blocked(String reason, String detail) -> {
                    String shown = detail.substring(0, Math.min(MAX_DETAIL, detail.length()));
                    if (!reason.equals(vm.reasonCode()) || !shown.equals(vm.detail())) {
                        decide(draft, vm, new VmCommand.Wait(reason, shown));
                    }
                }
                case Placement.Placed placed -> {
                    view.guard(draft);
                    VmLocation home = vm.place();
                    String address = home == null ? placed.address() : home.overlayIpv6();
                    placements.requireMemory(
                            draft, placed.nodeId(), placed.reserved().memoryBytes());
                    draft.require(
                            new Precondition.Claim("overlay_address", address, vm.key()),
                            ErrorCode.ADDRESS_IN_USE,
                            "another workload took the address");
                    decide(
                            draft,
                            vm,
                            new VmCommand.Place(
                                    new VmLocation(placed.nodeId(), placed.driver(), address, placed.overheadBytes())));
                }
            }
        });
    }

    private static void decide(Draft draft, Vm vm, VmCommand command) {
        draft.decided(VmDecider.decide(vm.state(), command), event -> Vm.encode(vm.id(), event));
    }
}
