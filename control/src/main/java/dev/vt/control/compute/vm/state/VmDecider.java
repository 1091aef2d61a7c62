package dev.vt.control.compute.vm.state;

import dev.vt.control.compute.vm.state.VmState.Live;
import dev.vt.control.framework.http.Refusals;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.scheduler.view.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides the events or the refusal for a VM command, and applies events to the state. Pure. */
public final class VmDecider {
    public static final int STOP_GRACE_SECONDS = 30;
    /** The reason code of a VM whose disk was lost with its node. Such a VM can only be restored or deleted. */
    public static final String NODE_DELETED = "node_deleted";

    /** A reason code of {@code vm.placed}: the VM is placed where its disk is being copied, and does not run yet. */
    public static final String COPY = "copy";

    /** A reason code of {@code vm.placed}: the VM has moved to another node. */
    static final String MIGRATE = "migrate";

    /** The timeout of an operation. A copy of the largest disk takes less unless it hangs. */
    static final int OPERATION_SECONDS = 3600;

    static final String START = "start";
    private static final String REBOOT = "reboot";
    /** The commands that require an existing disk. */
    private static final Set<String> NEED_DISK = Set.of("snapshot", "clone", "revert", "migrate");

    private VmDecider() {}

    public static Decision<VmEvent> decide(VmState state, VmCommand command) {
        if (command instanceof VmCommand.Free(String nodeId) && !(state instanceof VmState.Absent)) {
            return Decision.accept(new VmEvent.DiskFreed(nodeId));
        }
        return switch (state) {
            case VmState.Absent() ->
                command instanceof VmCommand.Create(VmDefinition vm)
                        ? Decision.accept(new VmEvent.Created(vm))
                        : Decision.refuse(ErrorCode.NOT_FOUND, "the VM does not exist");
            case Live live -> decide(live, command);
            case VmState.Deleting deleting -> decideWhenDeleted(command, deleting.runEpoch());
            case VmState.Gone() -> decideWhenDeleted(command, 0);
        };
    }

    private static Decision<VmEvent> decideWhenDeleted(VmCommand command, int runEpoch) {
        return switch (command) {
            case VmCommand.Report(int epoch, VmStatus status, var reason, var detail, var code) ->
                status == VmStatus.DELETED && runEpoch > 0 ? gone(reason) : Decision.unchanged();
            case VmCommand.Lose() -> runEpoch > 0 ? gone(NODE_DELETED) : Decision.unchanged();
            case VmCommand.Delete delete -> Decision.unchanged();
            case VmCommand.Place place -> Decision.unchanged();
            case VmCommand.Wait waiting -> Decision.unchanged();
            case VmCommand.End end -> Decision.unchanged();
            case VmCommand.Free free -> Decision.unchanged();
            case VmCommand.Copy copy -> Decision.refuse(Refusals.deletedProblem());
            case VmCommand.Restore restore -> Decision.refuse(Refusals.deletedProblem());
            case VmCommand.Begin begin -> Decision.refuse(Refusals.deletedProblem());
            case VmCommand.DeleteSnapshot snapshot -> Decision.refuse(Refusals.deletedProblem());
            case VmCommand.Create create -> Decision.refuse(Refusals.deletedProblem());
            case VmCommand.Update update -> Decision.refuse(Refusals.deletedProblem());
            case VmCommand.Start start -> Decision.refuse(Refusals.deletedProblem());
            case VmCommand.Stop stop -> Decision.refuse(Refusals.deletedProblem());
            case VmCommand.Reboot reboot -> Decision.refuse(Refusals.deletedProblem());
            case VmCommand.Pause pause -> Decision.refuse(Refusals.deletedProblem());
            case VmCommand.Resume resume -> Decision.refuse(Refusals.deletedProblem());
        };
    }

    private static Decision<VmEvent> gone(@Nullable String reason) {
        return Decision.accept(VmEvent.StatusChanged.own(VmStatus.DELETED, reason, null));
    }

    private static Decision<VmEvent> decide(Live live, VmCommand command) {
        if (command instanceof VmCommand.Restore restore
                && (VmAbsence.MOVED.equals(live.reasonCode())
                        || (restore.failover() && VmAbsence.isAway(live.reasonCode())))) {
            // Fencing the node that the log names does not stop a VM that has left it.
            return refused(live, "be restored");
        }
        Optional<Decision<VmEvent>> restoring = VmRestoreDecider.whileRestoring(live, command);
        if (restoring.isPresent()) {
            return restoring.get();
        }
        Decision<VmEvent> decision = decideWhenIdle(live, command);
        VmOperation operation = live.operation();
        return operation != null && !decision.equals(Decision.unchanged()) && conflicts(operation, command, decision)
                ? busy(operation)
                : decision;
    }

    /** Whether the command conflicts with the running operation. */
    private static boolean conflicts(VmOperation operation, VmCommand command, Decision<VmEvent> decision) {
        return switch (command) {
            case VmCommand.Place place -> false;
            case VmCommand.Wait waiting -> false;
            case VmCommand.Report report -> false;
            case VmCommand.Lose lose -> false;
            case VmCommand.End end -> false;
            case VmCommand.Restore restore -> false;
            case VmCommand.Free free -> false;
            case VmCommand.Update update ->
                decision instanceof Decision.Accepted<VmEvent>(List<VmEvent> events)
                        && events.getFirst() instanceof VmEvent.Updated changed
                        && (changed.resources() != null || changed.command() != null);
            case VmCommand.DeleteSnapshot(String snapshotId) -> snapshotId.equals(operation.snapshotId());
            case VmCommand.Create create -> true;
            case VmCommand.Copy copy -> true;
            case VmCommand.Begin begin -> true;
            case VmCommand.Start start -> true;
            case VmCommand.Stop stop -> true;
            case VmCommand.Reboot reboot -> true;
            case VmCommand.Pause pause -> true;
            case VmCommand.Resume resume -> true;
            case VmCommand.Delete delete -> true;
        };
    }

    static Decision<VmEvent> busy(VmOperation operation) {
        return Decision.refuse(busyProblem(operation));
    }

    public static Problem busyProblem(VmOperation operation) {
        return Problem.of(
                        ErrorCode.VM_BUSY,
                        "the VM is busy with " + operation.id() + " ("
                                + operation.kind().word() + ")")
                .withHint("wait for it: vt wait operation " + operation.id()
                        + ", or cancel it: vt vms operations cancel " + operation.id())
                .withDetails(Map.of(
                        "operation_id", operation.id(), "kind", operation.kind().word()));
    }

    private static Decision<VmEvent> decideWhenIdle(Live live, VmCommand command) {
        return switch (command) {
            case VmCommand.Create create -> Decision.refuse(ErrorCode.INVALID_STATE, "the VM already exists");
            case VmCommand.Update(VmEvent.Updated wanted) -> update(live, wanted);
            case VmCommand.Copy(VmLocation place, VmOperation operation, boolean start) ->
                copy(place, operation, start);
            case VmCommand.Begin(VmOperation operation, String note) -> begin(live, operation, note);
            case VmCommand.End(VmEvent.OperationEnded how) -> end(live, how);
            case VmCommand.Restore restore -> VmRestoreDecider.begin(live, restore);
            case VmCommand.Free free -> Decision.unchanged();
            case VmCommand.DeleteSnapshot(String snapshotId) ->
                Decision.accept(new VmEvent.SnapshotDeleted(snapshotId));
            case VmCommand.Start() -> start(live);
            case VmCommand.Stop(Integer grace) -> stop(live, grace == null ? STOP_GRACE_SECONDS : grace);
            case VmCommand.Reboot() ->
                switch (live.status()) {
                    case RUNNING, PAUSED -> restart(live);
                    default -> refused(live, REBOOT);
                };
            case VmCommand.Pause() -> pause(live);
            case VmCommand.Resume() -> resume(live);
            case VmCommand.Delete(boolean forced) -> delete(live, forced);
            case VmCommand.Place(VmLocation place) ->
                live.status() == VmStatus.SCHEDULING
                        ? Decision.accept(new VmEvent.Placed(place, live.runEpoch() + 1, START))
                        : Decision.unchanged();
            case VmCommand.Wait(String reason, String detail) ->
                live.status() == VmStatus.SCHEDULING
                        ? Decision.accept(VmEvent.StatusChanged.own(VmStatus.SCHEDULING, reason, detail))
                        : Decision.unchanged();
            case VmCommand.Report report -> report(live, report);
            case VmCommand.Lose() -> live.place() == null || isLost(live) ? Decision.unchanged() : lose(live);
        };
    }

    private static Decision<VmEvent> lose(Live live) {
        List<VmEvent> events = new ArrayList<>();
        if (live.operation() != null) {
            events.add(VmEvent.OperationEnded.failed(live.operation().id(), NODE_DELETED, null));
        }
        events.add(VmEvent.StatusChanged.own(
                VmStatus.ERROR, NODE_DELETED, "the VM's node was deleted; only its backups remain"));
        return Decision.accept(events);
    }

    /** A copied VM is placed when it is created, before its first run. */
    private static Decision<VmEvent> copy(VmLocation place, VmOperation operation, boolean start) {
        List<VmEvent> events = new ArrayList<>(List.of(new VmEvent.Placed(place, 1, COPY)));
        if (start) {
            events.add(new VmEvent.DesiredStateSet(VmDesired.RUNNING, null));
        }
        events.add(new VmEvent.OperationStarted(operation, null, OPERATION_SECONDS));
        return Decision.accept(events);
    }

    private static Decision<VmEvent> begin(Live live, VmOperation operation, @Nullable String note) {
        if (operation.kind() == VmOperation.Kind.REVERT
                && (live.status() == VmStatus.RUNNING || live.status() == VmStatus.PAUSED)) {
            return Decision.refuse(ErrorCode.VM_MUST_STOP, "stop the VM first: a revert replaces its disk");
        }
        String word = operation.kind().word();
        return allowed(live).contains(word)
                ? Decision.accept(new VmEvent.OperationStarted(operation, note, OPERATION_SECONDS))
                : refused(live, word);
    }

    /**
     * Ends the running operation. A VM that the operation was creating becomes stopped on success and is deleted on
     * failure.
     */
    private static Decision<VmEvent> end(Live live, VmEvent.OperationEnded how) {
        if (live.operation() == null || !live.operation().id().equals(how.operationId())) {
            return Decision.unchanged();
        }
        List<VmEvent> events = new ArrayList<>(List.of(how));
        VmLocation old = live.place();
        if (live.operation().nodeId() != null && old != null && how.succeeded()) {
            VmLocation place =
                    new VmLocation(live.operation().nodeId(), old.driver(), old.overlayIpv6(), old.overheadBytes());
            events.add(new VmEvent.Placed(place, live.runEpoch(), MIGRATE, old.nodeId()));
        }
        if (live.status() == VmStatus.CREATING) {
            if (!how.succeeded()) {
                events.add(new VmEvent.Deleted());
                return Decision.accept(events);
            }
            events.add(VmEvent.StatusChanged.own(VmStatus.STOPPED, null, null));
            if (live.desired() == VmDesired.RUNNING) {
                events.add(new VmEvent.DesiredStateSet(VmDesired.RUNNING, null));
            }
        }
        return Decision.accept(events);
    }

    private static boolean isLost(Live live) {
        return live.status() == VmStatus.ERROR
                && (NODE_DELETED.equals(live.reasonCode()) || VmAbsence.isAway(live.reasonCode()));
    }

    /** Returns a refusal that lists the commands allowed in the current status. */
    private static Decision<VmEvent> refused(Live live, String command) {
        if (VmAbsence.MOVED.equals(live.reasonCode())) {
            return Decision.refuse(VmAbsence.moved(live.vm().name()));
        }
        List<String> allowed = allowed(live);
        return Decision.refuse(Problem.of(
                        ErrorCode.VM_STATE,
                        "a VM that is " + live.status().word() + " cannot " + command + "; it can: "
                                + String.join(", ", allowed))
                .withDetails(Map.of("status", live.status().word(), "allowed", allowed)));
    }

    private static List<String> allowed(Live live) {
        if (isLost(live)) {
            return List.of("delete");
        }
        return live.status().commands().stream()
                .filter(command -> live.vm().isTemplate()
                        ? List.of("update", "delete").contains(command)
                        : live.place() != null || !NEED_DISK.contains(command))
                .toList();
    }

    private static Decision<VmEvent> start(Live live) {
        if (live.vm().isTemplate()) {
            return refused(live, START);
        }
        return switch (live.status()) {
            case STOPPED -> Decision.accept(new VmEvent.DesiredStateSet(VmDesired.RUNNING, null));
            case SCHEDULING, STARTING, RUNNING ->
                live.desired() == VmDesired.RUNNING ? Decision.unchanged() : refused(live, START);
            case ERROR -> isLost(live) ? refused(live, START) : restart(live);
            case CREATING, PAUSED, STOPPING, DELETING, DELETED -> refused(live, START);
        };
    }

    /** Starts a new run on the same node, reusing the memory reserved there. */
    private static Decision<VmEvent> restart(Live live) {
        VmLocation place = Objects.requireNonNull(live.place());
        List<VmEvent> events = new ArrayList<>();
        if (live.desired() != VmDesired.RUNNING) {
            events.add(new VmEvent.DesiredStateSet(VmDesired.RUNNING, null));
        }
        events.add(new VmEvent.Placed(place, live.runEpoch() + 1, REBOOT));
        return Decision.accept(events);
    }

    private static Decision<VmEvent> stop(Live live, int grace) {
        VmEvent stop = new VmEvent.DesiredStateSet(VmDesired.STOPPED, grace);
        return switch (live.status()) {
            case STOPPED -> Decision.unchanged();
            // A repeated stop may change the grace period.
            case STOPPING -> live.stopGraceSeconds() == grace ? Decision.unchanged() : Decision.accept(stop);
            case SCHEDULING, STARTING, RUNNING, PAUSED -> Decision.accept(stop);
            case ERROR -> isLost(live) ? refused(live, "stop") : Decision.accept(stop);
            case CREATING, DELETING, DELETED -> refused(live, "stop");
        };
    }

    private static Decision<VmEvent> pause(Live live) {
        return switch (live.status()) {
            case RUNNING, PAUSED ->
                live.desired() == VmDesired.PAUSED
                        ? Decision.unchanged()
                        : live.status() == VmStatus.RUNNING
                                ? Decision.accept(new VmEvent.DesiredStateSet(VmDesired.PAUSED, null))
                                : refused(live, "pause");
            default -> refused(live, "pause");
        };
    }

    private static Decision<VmEvent> resume(Live live) {
        return switch (live.status()) {
            case RUNNING, PAUSED ->
                live.desired() == VmDesired.RUNNING
                        ? Decision.unchanged()
                        : Decision.accept(new VmEvent.DesiredStateSet(VmDesired.RUNNING, null));
            default -> refused(live, "resume");
        };
    }

    private static Decision<VmEvent> update(Live live, VmEvent.Updated wanted) {
        VmDefinition old = live.vm();
        VmEvent.Updated changed = new VmEvent.Updated(
                Objects.equals(wanted.name(), old.name()) ? null : wanted.name(),
                Objects.equals(wanted.command(), old.command()) ? null : wanted.command(),
                Objects.equals(wanted.resources(), old.resources()) ? null : wanted.resources(),
                Objects.equals(wanted.labels(), old.labels()) ? null : wanted.labels(),
                Objects.equals(wanted.isProtected(), old.isProtected()) ? null : wanted.isProtected());
        if (changed.equals(new VmEvent.Updated(null, null, null, null, null))) {
            return Decision.unchanged();
        }
        Resources resources = changed.resources();
        if ((resources != null || changed.command() != null) && live.status() != VmStatus.STOPPED) {
            return Decision.refuse(Problem.of(
                            ErrorCode.VM_MUST_STOP,
                            "resources and command can be changed only while the VM is stopped; it is "
                                    + live.status().word())
                    .withHint("vt vms stop " + old.name())
                    .withDetails(Map.of("status", live.status().word())));
        }
        if (resources != null && resources.diskBytes() < old.resources().diskBytes()) {
            return Decision.refuse(ErrorCode.INVALID_ARGUMENT, "the disk of a VM cannot shrink");
        }
        return Decision.accept(changed);
    }

    private static Decision<VmEvent> delete(Live live, boolean forced) {
        if (live.vm().isProtected()) {
            return Decision.refuse(
                    Problem.of(ErrorCode.VM_PROTECTED, "VM " + live.vm().name() + " is protected")
                            .withHint((live.vm().isTemplate() ? "vt vms templates update " : "vt vms update ")
                                    + live.vm().name() + " --unprotect"));
        }
        boolean idle = live.status() == VmStatus.STOPPED || live.status() == VmStatus.ERROR;
        if ((!forced && !idle) || VmAbsence.MOVED.equals(live.reasonCode())) {
            return refused(live, "be deleted");
        }
        List<VmEvent> events = new ArrayList<>(List.of(new VmEvent.Deleted()));
        if (live.place() == null || isLost(live)) {
            events.add(VmEvent.StatusChanged.own(VmStatus.DELETED, null, null));
        }
        return Decision.accept(events);
    }

    /** Accepts only reports about the latest run, and none that would undo a stop requested since. */
    private static Decision<VmEvent> report(Live live, VmCommand.Report report) {
        boolean runs = switch (live.status()) {
            case STARTING, RUNNING, PAUSED, STOPPING -> true;
            case ERROR -> !isLost(live);
            case CREATING, STOPPED, SCHEDULING, DELETING, DELETED -> false;
        };
        boolean late = live.desired() == VmDesired.STOPPED
                && switch (report.status()) {
                    case STARTING, RUNNING, PAUSED -> true;
                    default -> false;
                };
        boolean isChange = live.status() != report.status() || !Objects.equals(live.reasonCode(), report.reasonCode());
        boolean reportable = switch (report.status()) {
            case STARTING, RUNNING, PAUSED, STOPPING, STOPPED, ERROR -> true;
            case CREATING, SCHEDULING, DELETING, DELETED -> false;
        };
        return runs && !late && isChange && reportable && report.runEpoch() == live.runEpoch()
                ? Decision.accept(new VmEvent.StatusChanged(
                        report.status(), report.runEpoch(), report.reasonCode(), report.detail(), report.exitCode()))
                : Decision.unchanged();
    }

    public static VmState evolve(VmState state, VmEvent event) {
        if (event instanceof VmEvent.Created(VmDefinition vm)) {
            return new Live(vm, VmDesired.STOPPED, STOP_GRACE_SECONDS, VmStatus.STOPPED, null, 0, null, null);
        }
        if (event instanceof VmEvent.StatusChanged changed && changed.status() == VmStatus.DELETED) {
            return new VmState.Gone();
        }
        if (!(state instanceof Live live)) {
            return state;
        }
        return switch (event) {
            case VmEvent.Created created -> throw new IllegalStateException("handled above");
            case VmEvent.Updated changed -> live.define(live.vm().with(changed));
            case VmEvent.PlacementSet set -> live;
            case VmEvent.OperationStarted started -> live.busyWith(started.operation());
            case VmEvent.OperationEnded ended -> live.busyWith(null);
            case VmEvent.SnapshotDeleted deleted -> live;
            case VmEvent.DiskFreed freed -> live;
            case VmEvent.Restored restored -> live;
            case VmEvent.BackupScheduleSet set -> live;
            case VmEvent.HaSet set -> live;
            case VmEvent.NestedSet set -> live;
            case VmEvent.GuestSet set -> live;
            case VmEvent.DesiredStateSet(VmDesired desired, Integer grace) ->
                live.want(desired, grace == null ? STOP_GRACE_SECONDS : grace, next(live.status(), desired));
            case VmEvent.Placed(VmLocation place, int runEpoch, String reason, String left) ->
                live.begin(
                        place,
                        runEpoch,
                        switch (reason) {
                            case COPY -> VmStatus.CREATING;
                            case MIGRATE, VmRestoreDecider.RESTORE -> live.status();
                            default -> VmStatus.STARTING;
                        });
            case VmEvent.StatusChanged changed -> live.is(changed.status(), changed.reasonCode());
            case VmEvent.Deleted() ->
                live.place() == null
                        ? new VmState.Gone()
                        : new VmState.Deleting(live.vm(), live.runEpoch(), live.place());
        };
    }

    /** Returns the status that follows directly from a new desired state. Further changes come from node reports. */
    private static VmStatus next(VmStatus status, VmDesired desired) {
        return switch (desired) {
            case RUNNING -> status == VmStatus.STOPPED ? VmStatus.SCHEDULING : status;
            case PAUSED -> status;
            case STOPPED ->
                status == VmStatus.STOPPED || status == VmStatus.SCHEDULING ? VmStatus.STOPPED : VmStatus.STOPPING;
        };
    }
}
