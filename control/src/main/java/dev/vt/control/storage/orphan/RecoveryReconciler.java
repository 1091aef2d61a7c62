package dev.vt.control.storage.orphan;

import dev.vt.api.node.NodeHoldings;
import dev.vt.api.node.NodeHoldings.HeldVm;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.control.compute.vm.RestoredVms;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.state.VmAbsence;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.compute.vmdisk.Disk;
import dev.vt.control.compute.vmdisk.RestoredDisks;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.fleet.recovery.Recoveries;
import dev.vt.control.fleet.recovery.Recoveries.Recovery;
import dev.vt.control.fleet.recovery.Recoveries.Withheld;
import dev.vt.control.fleet.recovery.RecoveryEvent;
import dev.vt.control.fleet.recovery.RecoveryHold;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations.Outcome;
import dev.vt.control.storage.orphan.VmWhereabouts.Copy;
import dev.vt.control.storage.orphan.VmWhereabouts.Verdict;
import dev.vt.eventlog.Owner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the reports of the nodes with the log, records orphans, and completes the recovery. Runs on its reconciler thread only.
 */
final class RecoveryReconciler implements Reconciler {
    private static final Logger log = LoggerFactory.getLogger(RecoveryReconciler.class);

    private final ServerContext context;
    private final Recoveries recoveries;
    private final Orphans orphans;
    private final NodeReports reports;
    private final Workloads workloads;

    RecoveryReconciler(
            ServerContext context, Recoveries recoveries, Orphans orphans, NodeReports reports, Workloads workloads) {
        this.context = context;
        this.recoveries = recoveries;
        this.orphans = orphans;
        this.reports = reports;
        this.workloads = workloads;
    }

    @Override
    public String name() {
        return "recovery";
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(2);
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("recovery.");
    }

    @Override
    public ReconcileReport reconcile() {
        return recoveries.latest().map(recovery -> new Pass(recovery).run()).orElse(ReconcileReport.NOTHING);
    }

    /** One run, on the reports that had arrived when it started. */
    private final class Pass {
        private final Recovery recovery;
        private final List<Withheld> withheld = recoveries.withheld();
        private final List<Orphan> open = orphans.open();
        private final SortedMap<String, NodeHoldings> reported = new TreeMap<>();
        private final List<Outcome> outcomes = new ArrayList<>();

        Pass(Recovery recovery) {
            this.recovery = recovery;
        }

        ReconcileReport run() {
            for (Withheld each : withheld) {
                reports.of(each.node().id())
                        .ifPresent(holdings -> reported.put(each.node().id(), holdings));
            }
            boolean recorded = true;
            if (!reported.isEmpty()) {
                compareVms();
                for (Map.Entry<String, NodeHoldings> report : reported.entrySet()) {
                    compareVolumes(report.getKey(), report.getValue());
                    compareDisks(report.getKey(), report.getValue());
                    recorded &= compareInstances(report.getKey(), report.getValue());
                }
            }
            if (recorded && outcomes.stream().noneMatch(Outcome.Refused.class::isInstance)) {
                release();
            }
            open.forEach(this::closeIfRemoved);
            return ReconcileReport.of(withheld.size() + open.size(), outcomes);
        }

        private void compareVms() {
            Set<String> logged = new HashSet<>();
            for (Vm vm : workloads.restoredVms().all()) {
                logged.add(vm.id());
                if (vm.status() != VmStatus.DELETING) {
                    compare(vm);
                } else {
                    recordCopies(vm, null);
                }
            }
            reported.forEach((nodeId, holdings) -> holdings.vms().stream()
                    .filter(held -> !logged.contains(held.planned().vmId()))
                    .forEach(held -> recordVm(nodeId, held, Orphan.Reason.UNKNOWN)));
        }

        private void compare(Vm vm) {
            String home = vm.place() == null ? null : vm.place().nodeId();
            boolean confirmed = !VmAbsence.isAway(vm.reasonCode())
                    && withheld.stream().noneMatch(each -> each.node().id().equals(home))
                    && recovery.completed();
            RestoredVms vms = workloads.restoredVms();
            Verdict verdict = VmWhereabouts.decide(
                    new VmWhereabouts.Logged(vm.id(), home, vm.runEpoch(), vm.diskExists(), confirmed), reported);
            // A copy that was found earlier is not in this pass once its node receives plans, and it still is the VM.
            boolean foundEarlier = VmAbsence.MOVED.equals(vm.reasonCode())
                    && open.stream()
                            .anyMatch(orphan ->
                                    orphan.resourceId().equals(vm.id()) && !reported.containsKey(orphan.nodeId()));
            switch (foundEarlier ? new Verdict.AsLogged() : verdict) {
                case Verdict.AtHome(Copy copy) -> {
                    append(draft -> vms.align(draft, vm, copy.nodeId(), copy.held()));
                    recordCopies(vm, copy.nodeId());
                }
                case Verdict.Moved(Copy copy) -> {
                    recordVm(copy.nodeId(), copy.held(), Orphan.Reason.MOVED);
                    append(draft -> vms.markAway(draft, vm, copy.nodeId()));
                    recordCopies(vm, copy.nodeId());
                }
                case Verdict.Missing() -> {
                    append(draft -> vms.markAway(draft, vm, null));
                    recordCopies(vm, null);
                }
                case Verdict.AsLogged() -> recordCopies(vm, null);
            }
        }

        /** Records the remaining copies of a VM, except those that the plans of their nodes already handle. */
        private void recordCopies(Vm vm, @Nullable String except) {
            for (Copy copy : VmWhereabouts.copies(vm.id(), reported)) {
                boolean home = vm.place() != null && vm.place().nodeId().equals(copy.nodeId());
                if (!home
                        && !copy.nodeId().equals(except)
                        && workloads.plannedVms().of(copy.nodeId()).stream()
                                .noneMatch(planned -> planned.vmId().equals(vm.id()))) {
                    recordVm(copy.nodeId(), copy.held(), Orphan.Reason.DUPLICATE);
                }
            }
        }

        private void recordVm(String nodeId, HeldVm held, Orphan.Reason reason) {
            WorkloadSpec spec = held.planned().spec();
            record(new OrphanEvent.Created(
                    Orphan.Kind.VM,
                    held.planned().vmId(),
                    nodeId,
                    reason,
                    spec == null ? null : spec.processType(),
                    spec == null ? null : spec.network().address(),
                    null,
                    0));
        }

        private void compareVolumes(String nodeId, NodeHoldings holdings) {
            for (NodeHoldings.HeldVolume held : holdings.volumes()) {
                PlannedVolume volume = held.planned();
                Optional<String> home = workloads.volumes().home(volume.volumeId());
                if (home.equals(Optional.of(nodeId))) {
                    append(draft -> workloads.volumes().align(draft, held));
                } else {
                    record(new OrphanEvent.Created(
                            Orphan.Kind.VOLUME,
                            volume.volumeId(),
                            nodeId,
                            home.isEmpty() ? Orphan.Reason.UNKNOWN : Orphan.Reason.MOVED,
                            null,
                            null,
                            volume.pool(),
                            volume.sizeBytes()));
                }
            }
        }

        private void compareDisks(String nodeId, NodeHoldings holdings) {
            RestoredDisks disks = workloads.disks();
            for (NodeHoldings.HeldDisk held : holdings.disks()) {
                Disk known = disks.find(held.diskId()).orElse(null);
                if (known != null && disks.isExpected(known, nodeId)) {
                    append(draft -> disks.align(draft, known, nodeId, held));
                } else {
                    record(new OrphanEvent.Created(
                            Orphan.Kind.DISK,
                            held.diskId(),
                            nodeId,
                            known == null ? Orphan.Reason.UNKNOWN : Orphan.Reason.MOVED,
                            null,
                            null,
                            held.pool(),
                            held.sizeBytes()));
                }
            }
        }

        private boolean compareInstances(String nodeId, NodeHoldings holdings) {
            for (NodeHoldings.HeldInstance held : holdings.instances()) {
                if (holdings.has(held.instanceId()) && !workloads.instances().isKnown(held.instanceId())) {
                    record(new OrphanEvent.Created(
                            Orphan.Kind.INSTANCE,
                            held.instanceId(),
                            nodeId,
                            Orphan.Reason.UNKNOWN,
                            held.processType(),
                            held.address(),
                            null,
                            0));
                }
            }
            return workloads.instances().align(nodeId, holdings, context.clock().instant());
        }

        private void record(OrphanEvent.Created found) {
            if (open.stream()
                    .noneMatch(orphan -> orphan.resourceId().equals(found.resourceId())
                            && orphan.nodeId().equals(found.nodeId()))) {
                log.warn(
                        "orphan found kind={} id={} node={} reason={}",
                        found.kind(),
                        found.resourceId(),
                        found.nodeId(),
                        found.reason());
                append(draft ->
                        draft.append(OrphanEvent.CODEC.encode(Orphan.key(draft.newId("orph")), Owner.NONE, found)));
            }
        }

        /** Appends at most one event, which wakes the next run. */
        private void release() {
            if (!recovery.completed()) {
                if (withheld.stream()
                        .allMatch(each -> each.skipped()
                                || reported.containsKey(each.node().id()))) {
                    log.info(
                            "recovery complete, resuming allocations reported={} nodes={}",
                            reported.size(),
                            withheld.size());
                    append(draft -> recovery.append(draft, new RecoveryEvent.Completed()));
                }
                return;
            }
            withheld.stream()
                    .map(each -> each.node().id())
                    .filter(nodeId -> reported.containsKey(nodeId) || reports.hasOldAgent(nodeId))
                    .findFirst()
                    .ifPresent(nodeId -> {
                        log.info("skipped node receives plans again node={}", nodeId);
                        append(draft -> recovery.append(draft, new RecoveryEvent.NodeReleased(nodeId)));
                    });
        }

        private void closeIfRemoved(Orphan orphan) {
            boolean nodeDeleted = context.state()
                    .read(handle -> Nodes.find(handle, orphan.nodeId()))
                    .map(Node::deleted)
                    .orElse(true);
            if (!nodeDeleted
                    && reports.of(orphan.nodeId())
                            .map(holdings -> holdings.has(orphan.resourceId()))
                            .orElse(true)) {
                return;
            }
            log.info("orphan removed id={} node={}", orphan.resourceId(), orphan.nodeId());
            append(draft -> {
                orphan.append(draft, new OrphanEvent.Deleted(false));
                workloads
                        .vms()
                        .find(orphan.resourceId())
                        .filter(vm -> orphan.reason() == Orphan.Reason.MOVED && VmAbsence.MOVED.equals(vm.reasonCode()))
                        .ifPresent(vm -> workloads.restoredVms().copyDeleted(draft, vm));
            });
        }

        private void append(Consumer<Draft> attempt) {
            outcomes.add(context.system().asSystem(RecoveryHold.COMPONENT, attempt));
        }
    }
}
