package dev.vt.control.compute.vm.state;

import dev.vt.control.compute.vm.state.VmState.Live;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides the restore of a VM from a backup. Pure.
 *
 * <pre>
 * begin ──► scheduling ──placed, epoch + 1──► starting or stopped, reason restoring ──► succeeded: starts, epoch + 1
 *               ▲                                  │             └──► failed: back on its previous node and disks
 *               └── that node is fenced or deleted ┘
 * </pre>
 *
 * <p>No node is asked to run the VM while the operation lasts, and status reports are ignored.
 */
public final class VmRestoreDecider {
    /** A reason code of {@code vm.placed}: the node restores the VM's disks, and does not run it yet. */
    static final String RESTORE = "restore";

    static final String RESTORING = "restoring";
    public static final String FAILED = "restore_failed";

    /** Includes the wait for a node. */
    private static final int TIMEOUT_SECONDS = 12 * 3600;

    private static final int MAX_DETAIL = 512;

    private VmRestoreDecider() {}

    static Decision<VmEvent> begin(Live live, VmCommand.Restore command) {
        VmOperation running = live.operation();
        if (running != null && running.restore() != null) {
            return command.failover() ? placeAgain(live) : VmDecider.busy(running);
        }
        List<VmEvent> events = new ArrayList<>();
        if (running != null) {
            if (!command.nodeFenced()) {
                return VmDecider.busy(running);
            }
            events.add(VmEvent.OperationEnded.failed(running.id(), "node_fenced", "the VM's node was fenced"));
        }
        if (!command.nodeFenced() && live.status() != VmStatus.STOPPED && live.status() != VmStatus.SCHEDULING) {
            return Decision.refuse(Problem.of(
                            ErrorCode.VM_MUST_STOP,
                            "stop the VM first: a restore replaces its disks, and the VM is "
                                    + live.status().word())
                    .withHint("vt vms stop " + live.vm().name() + " --wait"));
        }
        if (live.desired() != VmDesired.RUNNING && (command.start() || live.desired() == VmDesired.PAUSED)) {
            events.add(new VmEvent.DesiredStateSet(VmDesired.RUNNING, null));
        }
        VmRestore restore = new VmRestore(command.from(), command.nodeId(), live.place(), command.failover());
        events.add(new VmEvent.OperationStarted(
                VmOperation.restore(command.operationId(), restore), null, TIMEOUT_SECONDS));
        events.add(VmEvent.StatusChanged.own(VmStatus.SCHEDULING, RESTORING, null));
        return Decision.accept(events);
    }

    /** Decides the commands that have another meaning during a restore. Returns empty for all others. */
    static Optional<Decision<VmEvent>> whileRestoring(Live live, VmCommand command) {
        VmOperation operation = live.operation();
        VmRestore restore = operation == null ? null : operation.restore();
        if (operation == null || restore == null) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                switch (command) {
                    case VmCommand.Place place -> place(live, operation.id(), restore, place.place());
                    case VmCommand.End(VmEvent.OperationEnded how)
                    when how.operationId().equals(operation.id()) ->
                        Decision.accept(how.succeeded() ? succeed(live, restore, how) : fail(live, restore, how));
                    case VmCommand.Lose() -> placeAgain(live);
                    case VmCommand.Report report -> Decision.<VmEvent>unchanged();
                    default -> null;
                });
    }

    private static Decision<VmEvent> placeAgain(Live live) {
        return live.status() == VmStatus.SCHEDULING
                ? Decision.unchanged()
                : Decision.accept(VmEvent.StatusChanged.own(VmStatus.SCHEDULING, RESTORING, null));
    }

    private static Decision<VmEvent> place(Live live, String operationId, VmRestore restore, VmLocation place) {
        if (live.status() != VmStatus.SCHEDULING) {
            return Decision.unchanged();
        }
        int epoch = live.runEpoch() + 1;
        if (restore.failover() && restore.isOrigin(place.nodeId())) {
            VmEvent ended = VmEvent.OperationEnded.failed(
                    operationId, "node_returned", "the VM's node is back, so the VM keeps its own, newer disks");
            return Decision.accept(
                    live.desired() == VmDesired.RUNNING
                            ? List.of(ended, moved(live, place, epoch, VmDecider.START))
                            : List.of(
                                    ended,
                                    moved(live, place, epoch, VmDecider.MIGRATE),
                                    VmEvent.StatusChanged.own(VmStatus.STOPPED, null, null)));
        }
        return Decision.accept(List.of(
                moved(live, place, epoch, RESTORE),
                VmEvent.StatusChanged.own(
                        live.desired() == VmDesired.RUNNING ? VmStatus.STARTING : VmStatus.STOPPED,
                        RESTORING,
                        "restoring backup " + restore.from().backupId() + " with data from "
                                + restore.from().dataTime())));
    }

    private static List<VmEvent> succeed(Live live, VmRestore restore, VmEvent.OperationEnded how) {
        VmLocation place = Objects.requireNonNull(live.place());
        return List.of(
                how,
                new VmEvent.Restored(
                        restore.from().backupId(), restore.from().dataTime(), !restore.isOrigin(place.nodeId())),
                live.desired() == VmDesired.RUNNING
                        // The node has recorded the epoch of the restore as stopped.
                        ? new VmEvent.Placed(place, live.runEpoch() + 1, VmDecider.START)
                        : VmEvent.StatusChanged.own(VmStatus.STOPPED, null, null));
    }

    private static List<VmEvent> fail(Live live, VmRestore restore, VmEvent.OperationEnded how) {
        List<VmEvent> events = new ArrayList<>(List.of(how));
        VmLocation origin = restore.origin();
        if (origin == null) {
            events.add(new VmEvent.Deleted());
            if (live.place() == null) {
                events.add(VmEvent.StatusChanged.own(VmStatus.DELETED, null, null));
            }
            return events;
        }
        // After a failed failover the VM is still meant to run: on its own node if that returns, or after another try.
        boolean runs =
                restore.failover() && live.desired() == VmDesired.RUNNING && !"cancelled".equals(how.reasonCode());
        events.add(moved(live, origin, live.runEpoch() + 1, runs ? VmDecider.START : VmDecider.MIGRATE));
        String detail = "backup " + restore.from().backupId() + " was not restored: " + how.reasonCode()
                + (how.detail() == null ? "" : ": " + how.detail());
        events.add(VmEvent.StatusChanged.own(
                runs ? VmStatus.ERROR : VmStatus.STOPPED,
                FAILED,
                detail.substring(0, Math.min(MAX_DETAIL, detail.length()))));
        return events;
    }

    private static VmEvent moved(Live live, VmLocation to, int epoch, String reason) {
        return new VmEvent.Placed(to, epoch, reason, left(live.place(), to));
    }

    private static @Nullable String left(@Nullable VmLocation from, VmLocation to) {
        return from == null || from.nodeId().equals(to.nodeId()) ? null : from.nodeId();
    }
}
