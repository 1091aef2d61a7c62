package dev.vt.control.compute.vm;

import dev.vt.api.proto.JobStatus;
import dev.vt.api.proto.VmStatus;
import dev.vt.control.compute.vm.state.VmCommand;
import dev.vt.control.compute.vm.state.VmDecider;
import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.transport.machineapi.Sources;
import dev.vt.control.transport.machineapi.Sources.StatusIntake.Taken;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.Decision;
import dev.vt.kernel.Problem;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives node reports on VMs and their disk operations. Thread-safe. */
public final class VmReports implements Sources.VmIntake {
    private static final Logger log = LoggerFactory.getLogger(VmReports.class);
    private static final int MAX_DETAIL = 512;

    private final Vms vms;
    private final VmOperations operations;
    private final SystemMutations mutations;
    private final BooleanSupplier leads;

    /** @param leads whether this server is the leader */
    public VmReports(Vms vms, VmOperations operations, SystemMutations mutations, BooleanSupplier leads) {
        this.vms = vms;
        this.operations = operations;
        this.mutations = mutations;
        this.leads = leads;
    }

    /** As for instances, a follower leaves a first report to the leader and forwards a repeated one. */
    @Override
    public Taken report(String nodeId, VmStatus reported, boolean again) {
        Optional<VmCommand.Report> report = dev.vt.control.compute.vm.state.VmStatus.of(reported.getStatus())
                .map(status -> new VmCommand.Report(
                        reported.getRunEpoch(),
                        status,
                        text(reported.getReasonCode()),
                        text(reported.getDetail()),
                        reported.hasExitCode() ? reported.getExitCode() : null));
        if (report.isEmpty()) {
            // Acknowledge it: resending would not help.
            log.warn("node reported an unknown vm status node={} vm={}", nodeId, reported.getVmId());
            return Taken.YES;
        }
        boolean leader = leads.getAsBoolean();
        if (!leader && !again) {
            return isKnown(nodeId, reported.getVmId(), report.get()) ? Taken.YES : Taken.LATER;
        }
        return switch (append(nodeId, reported.getVmId(), report.get())) {
            case SystemMutations.Outcome.Applied applied -> {
                log.info("vm reported vm={} node={} status={}", reported.getVmId(), nodeId, reported.getStatus());
                yield Taken.YES;
            }
            case SystemMutations.Outcome.Unchanged unchanged -> Taken.YES;
            case SystemMutations.Outcome.Refused(Problem problem) -> {
                log.warn(
                        "vm report not stored vm={} node={} code={}",
                        reported.getVmId(),
                        nodeId,
                        problem.code().code());
                yield leader ? Taken.FAILED : Taken.LATER;
            }
        };
    }

    /** Records the result of an operation. Ignores reports from nodes that are not responsible for it. */
    public Taken operation(String nodeId, JobStatus reported, boolean again) {
        if (!leads.getAsBoolean() && !again) {
            return Taken.LATER;
        }
        boolean succeeded = reported.getStatus().equals("succeeded");
        String reason = text(reported.getReasonCode());
        VmEvent.OperationEnded how = new VmEvent.OperationEnded(
                reported.getJobId(),
                succeeded ? null : reason == null ? "driver_error" : reason.substring(0, Math.min(64, reason.length())),
                succeeded || !reported.getDetail().isEmpty()
                        ? text(reported.getDetail())
                        : "see the log of the agent on " + nodeId,
                Math.max(0, reported.getSizeBytes()),
                reported.getConsistency().matches("application|crash") ? reported.getConsistency() : null);
        return switch (mutations.run(new Actor("node", nodeId), draft -> {
            if (operations.busyWith(how.operationId()).stream().anyMatch(vm -> mayEnd(vm, nodeId, succeeded))) {
                operations.end(draft, how);
            }
        })) {
            case SystemMutations.Outcome.Applied applied -> {
                log.info(
                        "vm operation ended operation={} node={} reason={}",
                        how.operationId(),
                        nodeId,
                        how.reasonCode());
                yield Taken.YES;
            }
            case SystemMutations.Outcome.Unchanged unchanged -> Taken.YES;
            case SystemMutations.Outcome.Refused(Problem problem) -> {
                log.warn(
                        "vm operation result not stored operation={} node={} code={}",
                        how.operationId(),
                        nodeId,
                        problem.code().code());
                yield leads.getAsBoolean() ? Taken.FAILED : Taken.LATER;
            }
        };
    }

    private boolean isKnown(String nodeId, String vmId, VmCommand.Report report) {
        return !mustFreeDisk(vmId, nodeId)
                && vms.find(vmId)
                        .filter(vm -> isOn(vm, nodeId))
                        .filter(vm -> VmDecider.decide(vm.state(), report).equals(Decision.unchanged()))
                        .isPresent();
    }

    private SystemMutations.Outcome append(String nodeId, String vmId, VmCommand.Report report) {
        return mutations.run(new Actor("node", nodeId), draft -> {
            if (report.status() == dev.vt.control.compute.vm.state.VmStatus.DELETED && mustFreeDisk(vmId, nodeId)) {
                vms.find(vmId).ifPresent(vm -> {
                    draft.expect(vm.key(), vm.row().resourceVersion());
                    Vm.decide(draft, vm.id(), vm.state(), new VmCommand.Free(nodeId));
                });
                return;
            }
            // Ignore reports on unknown VMs and on VMs of other nodes.
            Optional<Vm> known = vms.find(vmId).filter(vm -> isOn(vm, nodeId));
            known.ifPresent(vm -> {
                draft.expect(vm.key(), vm.row().resourceVersion());
                boolean isChange =
                        draft.decided(VmDecider.decide(vm.state(), report), event -> Vm.encode(vm.id(), event));
                if (isChange && report.status() == dev.vt.control.compute.vm.state.VmStatus.DELETED) {
                    draft.require(new Precondition.ReleaseAll(vm.key()));
                }
            });
        });
    }

    /** Whether the node must free its copy of the disk of a VM that is on another node. */
    private boolean mustFreeDisk(String vmId, String nodeId) {
        return operations.isIncoming(vmId, nodeId).filter(coming -> !coming).isPresent();
    }

    /** The VM's own node reports the result, except that only the target node can report a successful migration. */
    private static boolean mayEnd(Vm vm, String nodeId, boolean succeeded) {
        String targetNodeId = vm.operation() == null ? null : vm.operation().nodeId();
        return targetNodeId == null ? isOn(vm, nodeId) : targetNodeId.equals(nodeId) || !succeeded && isOn(vm, nodeId);
    }

    private static boolean isOn(Vm vm, String nodeId) {
        return vm.place() != null && vm.place().nodeId().equals(nodeId);
    }

    private static @Nullable String text(String reported) {
        return reported.isEmpty()
                ? null
                : reported.length() > MAX_DETAIL ? reported.substring(0, MAX_DETAIL) : reported;
    }
}
