package dev.vt.control.compute.vm.api;

import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.VmChanges;
import dev.vt.control.compute.vm.VmOperationProjection;
import dev.vt.control.compute.vm.VmOperations;
import dev.vt.control.compute.vm.VmSnapshot;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vm.scheduling.VmCopies;
import dev.vt.control.compute.vm.scheduling.VmMoves;
import dev.vt.control.compute.vm.scheduling.VmPlacementChanges;
import dev.vt.control.compute.vm.state.VmCommand;
import dev.vt.control.compute.vm.state.VmDefinition;
import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.compute.vm.state.VmLocation;
import dev.vt.control.compute.vm.state.VmOperation;
import dev.vt.control.compute.vm.state.VmState;
import dev.vt.control.compute.vmdisk.Disk;
import dev.vt.control.compute.vmdisk.Disks;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * HTTP endpoints for VM disk operations: snapshot, revert, clone and migrate, and the operation resources that track
 * them.
 */
final class VmDiskHandlers {
    record Snapshot(@Nullable String note) {}

    record Revert(@Nullable String snapshotId) {}

    /**
     * The body of a clone request.
     *
     * @param start whether to start the clone when it is complete
     */
    record Clone(
            @Nullable String name,
            @Nullable String snapshotId,
            @Nullable Boolean start) {}

    record Migrate(@Nullable String nodeId) {}

    private static final String VM = "/v1/vms/{vm_id}";
    private static final String SNAPSHOTS = VM + "/snapshots";
    private static final String SNAPSHOT = SNAPSHOTS + "/{snapshot_id}";
    private static final String OPERATIONS = "/v1/operations";
    private static final String OPERATION = OPERATIONS + "/{operation_id}";

    private final Mutations mutations;
    private final StateReader state;
    private final VmOperations operations;
    private final VmChanges vms;
    private final VmCopies copies;
    private final VmMoves moves;
    private final VmPlacementChanges placing;

    VmDiskHandlers(
            Mutations mutations,
            StateReader state,
            Vms vms,
            VmOperations operations,
            VmCopies copies,
            VmMoves moves,
            VmPlacementChanges placing) {
        this.mutations = mutations;
        this.state = state;
        this.operations = operations;
        this.vms = new VmChanges(mutations, vms, false);
        this.copies = copies;
        this.moves = moves;
        this.placing = placing;
    }

    List<Endpoint> endpoints() {
        Access read = Access.operator("vms:read");
        Access write = Access.operator("vms:write");
        return List.of(
                Endpoint.list("vm_snapshots.list", SNAPSHOTS, read, Set.of(), this::listSnapshots),
                Endpoint.post("vm_snapshots.create", SNAPSHOTS, write, this::snapshot)
                        .audited(),
                Endpoint.get("vm_snapshots.get", SNAPSHOT, read, this::getSnapshot),
                Endpoint.delete("vm_snapshots.delete", SNAPSHOT, write, this::deleteSnapshot)
                        .audited(),
                Endpoint.post("vms.revert", VM + "/revert", write, this::revert).audited(),
                Endpoint.post("vms.clone", VM + "/clone", write, this::cloneVm).audited(),
                Endpoint.post("vms.migrate", VM + "/migrate", write, this::migrate)
                        .audited(),
                Endpoint.list("operations.list", OPERATIONS, read, Set.of("vm_id", "status"), this::listOperations),
                Endpoint.get("operations.get", OPERATION, read, this::getOperation),
                Endpoint.post("operations.cancel", OPERATION + "/cancel", write, this::cancel)
                        .audited());
    }

    private Reply listSnapshots(Call call) {
        Vm vm = vms.find(call);
        return state.read(handle -> VmOperations.listSnapshots(vm.id())
                .live()
                .page(call, handle, (row, context) -> VmSnapshot.of(row).json()));
    }

    private VmSnapshot findSnapshot(Call call) {
        VmSnapshot snapshot = operations
                .snapshot(vms.find(call).id(), call.pathParameter("snapshot_id"))
                .orElseThrow(Refusals::notFound);
        if (snapshot.row().deleted()) {
            throw Refusals.deleted();
        }
        return snapshot;
    }

    private Reply getSnapshot(Call call) {
        return Reply.resource(findSnapshot(call).json());
    }

    private Reply snapshot(Call call) {
        String note = call.body(Snapshot.class).note();
        new Checks().text("/note", note, 256).done();
        return mutations.run(
                call,
                draft -> {
                    Vm vm = vms.find(call);
                    String id = draft.newId("snap");
                    String operation = draft.newId("op");
                    draft.target(vm.key(), vm.row().resourceVersion())
                            .id("vm", vm.id())
                            .id("snapshot", id)
                            .id("operation", operation)
                            .resource(id)
                            .started("operation", operation);
                    Vm.decide(
                            draft, vm.id(), vm.state(), new VmCommand.Begin(VmOperation.snapshot(operation, id), note));
                    draft.change(Change.create("vm_snapshot", id, vm.name()));
                    Audit.allowed(draft, call, "vm_snapshots.create", vm.id());
                },
                id -> operations.snapshot(call.pathParameter("vm_id"), id).map(VmSnapshot::json));
    }

    private Reply deleteSnapshot(Call call) {
        return mutations.run(
                call,
                draft -> {
                    Vm vm = vms.find(call);
                    VmSnapshot snapshot = findSnapshot(call);
                    String id = snapshot.row().id();
                    draft.expect(vm.key(), vm.row().resourceVersion())
                            .id("vm", vm.id())
                            .id("snapshot", id);
                    Vm.decide(draft, vm.id(), vm.state(), new VmCommand.DeleteSnapshot(id));
                    draft.change(Change.delete("vm_snapshot", id, vm.name()));
                    Audit.allowed(draft, call, "vm_snapshots.delete", vm.id());
                },
                id -> Optional.empty());
    }

    /**
     * Returns the id of a completed snapshot.
     *
     * @param wanted null for the newest
     */
    private String completeSnapshot(Vm vm, @Nullable String wanted) {
        Optional<VmSnapshot> found = wanted == null
                ? operations.newestSnapshot(vm.id())
                : operations.snapshot(vm.id(), wanted).filter(VmSnapshot::isComplete);
        return found.map(snapshot -> snapshot.row().id())
                .orElseThrow(() -> new ProblemException(Problem.of(
                                ErrorCode.NOT_FOUND,
                                "VM " + vm.name() + " has no such snapshot, or the snapshot is not complete")
                        .withHint("vt vms snapshots list " + vm.name())));
    }

    private Reply revert(Call call) {
        String wanted = call.body(Revert.class).snapshotId();
        return mutations.run(
                call,
                draft -> {
                    Vm vm = vms.find(call);
                    String snapshot = completeSnapshot(vm, wanted);
                    String operation = draft.newId("op");
                    draft.target(vm.key(), vm.row().resourceVersion())
                            .id("vm", vm.id())
                            .id("snapshot", snapshot)
                            .id("operation", operation)
                            .resource(vm.id())
                            .started("operation", operation);
                    Vm.decide(
                            draft,
                            vm.id(),
                            vm.state(),
                            new VmCommand.Begin(VmOperation.revert(operation, snapshot), null));
                    draft.change(Change.update("vm", vm.id(), vm.name(), "reverts"));
                    Audit.allowed(draft, call, "vms.revert", vm.id());
                },
                vms::read);
    }

    private Reply cloneVm(Call call) {
        Clone body = call.body(Clone.class);
        new Checks().name("/name", body.name()).done();
        return mutations.run(
                call,
                draft -> {
                    Vm vm = vms.find(call);
                    String id = draft.newId("vm");
                    String operation = draft.newId("op");
                    String snapshot = body.snapshotId() == null ? null : completeSnapshot(vm, body.snapshotId());
                    draft.target(vm.key(), vm.row().resourceVersion())
                            .id("vm", id)
                            .id("operation", operation)
                            .resource(id)
                            .started("operation", operation);
                    VmOperation wanted = VmOperation.clone(operation, snapshot, id);
                    VmState after = Vm.decide(draft, vm.id(), vm.state(), new VmCommand.Begin(wanted, null));
                    if (!after.equals(vm.state())) {
                        VmDefinition definition =
                                vm.definition().copied(Objects.requireNonNull(body.name()), vm.id(), false);
                        copies.addDisks(draft, id, definition.name(), disksIn(vm, snapshot));
                        copies.add(
                                draft,
                                id,
                                definition,
                                vm,
                                VmOperation.create(operation, vm.id()),
                                Boolean.TRUE.equals(body.start()));
                        placing.setOnCopy(
                                draft, id, definition, vm, vm.placement().lasting(), Boolean.TRUE.equals(body.start()));
                        draft.change(Change.create("vm", id, definition.name()));
                        Audit.allowed(draft, call, "vms.clone", id);
                    }
                },
                vms::read);
    }

    /** Returns the data disks of a VM that are part of a snapshot, or all of them if the id is null. */
    private List<Disk> disksIn(Vm vm, @Nullable String snapshotId) {
        Optional<VmSnapshot> snapshot = Optional.ofNullable(snapshotId).flatMap(id -> operations.snapshot(vm.id(), id));
        return state.read(handle -> Disks.attached(handle, vm.id())).stream()
                .filter(disk -> snapshot.isEmpty()
                        || disk.wasAttachedAt(snapshot.get().row().createdAt()))
                .toList();
    }

    private Reply migrate(Call call) {
        Migrate body = call.body(Migrate.class);
        new Checks().id("/node_id", body.nodeId(), "node").done();
        String nodeId = Objects.requireNonNull(body.nodeId());
        return mutations.run(
                call,
                draft -> {
                    Vm vm = vms.find(call);
                    String operation = draft.newId("op");
                    draft.target(vm.key(), vm.row().resourceVersion())
                            .id("vm", vm.id())
                            .resource(vm.id());
                    VmLocation place = vm.place();
                    if (place != null && place.nodeId().equals(nodeId)) {
                        return;
                    }
                    if (!moves.beginOnRequest(draft, vm, operation, nodeId)) {
                        return;
                    }
                    draft.id("operation", operation).started("operation", operation);
                    draft.change(Change.update("vm", vm.id(), vm.name(), "moves"));
                    Audit.allowed(draft, call, "vms.migrate", vm.id());
                },
                vms::read);
    }

    private Reply listOperations(Call call) {
        return state.read(handle -> VmOperations.list()
                .filter(call, "vm_id")
                .filter(call, "status")
                .page(call, handle, (row, context) -> VmOperations.View.of(row).json()));
    }

    private VmOperations.View find(Call call) {
        return operations.find(call.pathParameter("operation_id")).orElseThrow(Refusals::notFound);
    }

    private Reply getOperation(Call call) {
        return Reply.resource(operations.withObstacle(find(call)).json());
    }

    /** Cancels a running operation and discards its result. An operation that has ended is unchanged. */
    private Reply cancel(Call call) {
        return mutations.run(
                call,
                draft -> {
                    VmOperations.View operation = find(call);
                    String id = operation.row().id();
                    draft.id("operation", id).resource(id);
                    if (operation.status().equals(VmOperationProjection.RUNNING)) {
                        operations.end(draft, VmEvent.OperationEnded.failed(id, "cancelled", null));
                        draft.change(Change.update("operation", id, operation.kind(), "cancelled"));
                        Audit.allowed(draft, call, "operations.cancel", operation.vmId());
                    }
                },
                id -> operations.find(id).map(VmOperations.View::json));
    }
}
