package dev.vt.control.compute.vm.api;

import dev.vt.control.cluster.membership.ClusterCondition;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.VmBackupLookup;
import dev.vt.control.compute.vm.VmHaStatus;
import dev.vt.control.compute.vm.VmOperations;
import dev.vt.control.compute.vm.VmProtection;
import dev.vt.control.compute.vm.VmViews;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vm.state.VmDecider;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.fleet.node.NodeOutage;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.overview.RunningOperation;
import dev.vt.control.framework.overview.Subject;
import dev.vt.control.framework.resource.StateReader;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/** Reports the problems of VMs, including those of their backups, and their running operations. Thread-safe. */
record VmOverview(StateReader state, Vms vms, VmOperations operations, Clock clock) {
    private static final Access READ = Access.operator("vms:read");
    private static final Set<VmHaStatus.State> AT_RISK =
            Set.of(VmHaStatus.State.NO_BACKUP, VmHaStatus.State.NO_WITNESS);

    private static Subject subject(Vm vm) {
        return Subject.inCluster(
                vm.definition().isTemplate() ? Subject.Kind.TEMPLATE : Subject.Kind.VM, vm.id(), vm.name());
    }

    List<OverviewSource> sources() {
        return List.of(
                OverviewSource.problems("VMs and their backups", READ, () -> state.read(this::problems)),
                OverviewSource.problems("VM operations", READ, this::failedOperations),
                OverviewSource.operations("VM operations", READ, this::runningOperations));
    }

    private List<ActiveProblem> problems(Handle handle) {
        VmViews views = vms.views(handle);
        Map<String, ClusterCondition> outages = new HashMap<>();
        Stream.concat(views.unavailable().stream(), views.waitingRestarts().stream())
                .forEach(condition -> outages.putIfAbsent(Objects.requireNonNull(condition.resourceId()), condition));
        Map<String, NodeOutage> nodes = NodeOutage.all(handle);
        List<ActiveProblem> problems = new ArrayList<>();
        for (Vm vm : Vms.all(handle)) {
            if (vm.row().deleted() || vm.definition().isTemplate()) {
                continue;
            }
            ClusterCondition outage = outages.get(vm.id());
            if (outage == null) {
                status(vm, views.ha(vm)).ifPresent(problems::add);
            } else {
                ActiveProblem problem = ActiveProblem.error(
                        outage.code(), subject(vm), outage.detail(), null, "vt vms describe " + vm.name());
                NodeOutage node =
                        vm.place() == null ? null : nodes.get(vm.place().nodeId());
                problems.add(node == null ? problem : problem.causedByNode(node.nodeName()));
            }
            backups(vm, vms.protection(handle, vm)).ifPresent(problems::add);
        }
        return problems;
    }

    private static Optional<ActiveProblem> status(Vm vm, VmHaStatus ha) {
        String name = "VM " + vm.name();
        String cause = ActiveProblem.cause(vm.detail(), vm.reasonCode());
        String fix = "vt vms describe " + vm.name();
        // Without a reason, the scheduler has not looked at the VM yet.
        if (vm.status() == VmStatus.SCHEDULING && vm.reasonCode() != null) {
            return Optional.of(ActiveProblem.error(
                    "vm_not_scheduled", subject(vm), name + " cannot be placed on a node", cause, fix));
        }
        if (vm.status() == VmStatus.ERROR) {
            return Optional.of(ActiveProblem.error(
                    "vm_error",
                    subject(vm),
                    name + " has an error",
                    cause,
                    VmDecider.NODE_DELETED.equals(vm.reasonCode()) && vm.place() != null
                            ? "vt nodes restore " + vm.place().nodeId()
                            : fix));
        }
        return AT_RISK.contains(ha.state())
                ? Optional.of(ActiveProblem.warning(
                        "vm_unprotected",
                        subject(vm),
                        name + " would not restart if its node failed",
                        ha.detail(),
                        fix))
                : Optional.empty();
    }

    private static Optional<ActiveProblem> backups(Vm vm, VmProtection protection) {
        String fix = "vt vms backups create " + vm.name();
        VmBackupLookup.Failure failure = protection.lastFailure();
        if (failure != null) {
            return Optional.of(ActiveProblem.error(
                    "vm_backup_failed",
                    subject(vm),
                    "the last backup of VM " + vm.name() + " failed",
                    ActiveProblem.cause(failure.detail(), failure.reasonCode()),
                    fix));
        }
        return protection
                .condition(vm.id(), vm.name())
                .map(overdue -> ActiveProblem.warning(overdue.code(), subject(vm), overdue.detail(), null, fix));
    }

    private List<ActiveProblem> failedOperations() {
        return operations.lastFailedSince(clock.instant().minus(ActiveProblem.FAILURE_SHOWN_FOR)).stream()
                .flatMap(operation -> vms
                        .find(operation.vmId())
                        .filter(vm -> !vm.row().deleted())
                        .map(vm -> ActiveProblem.warning(
                                "vm_operation_failed",
                                subject(vm),
                                "the " + operation.kind() + " operation on " + vm.name() + " failed",
                                ActiveProblem.cause(operation.detail(), operation.reasonCode()),
                                "vt vms operations describe " + operation.row().id()))
                        .stream())
                .toList();
    }

    private List<RunningOperation> runningOperations() {
        return operations.running().stream()
                .map(operation -> new RunningOperation(
                        operation.row().id(),
                        RunningOperation.Kind.VM_OPERATION,
                        operation.kind(),
                        subject(vms.find(operation.vmId()).orElseThrow()),
                        false,
                        operation.detail(),
                        operation.row().createdAt(),
                        "vt vms operations describe " + operation.row().id()))
                .toList();
    }
}
