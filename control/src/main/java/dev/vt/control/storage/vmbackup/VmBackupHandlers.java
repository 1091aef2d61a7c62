package dev.vt.control.storage.vmbackup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.VmRestores;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** HTTP endpoints for backups of VMs, and for restoring them. */
final class VmBackupHandlers {
    record Restore(
            @Doc("Creates a new VM with this name. By default the disks of the backup's own VM are replaced.")
            @Name
            @Nullable
            String name,

            @Doc("By default the VM's own node if it is available; otherwise the scheduler chooses.")
            @Schema.Id("node")
            @Nullable
            String nodeId,

            @Doc("Starts the VM afterwards. A VM that was meant to run is always started.") @OmitEmpty
            boolean start) {}

    private static final String PATH = "/v1/vm-backups";
    private static final String ITEM = PATH + "/{vm_backup_id}";
    private static final String KIND = "vm_backup";

    private final Mutations mutations;
    private final StateReader state;
    private final VmBackups backups;
    private final Vms vms;
    private final VmRestores restores;

    VmBackupHandlers(Mutations mutations, StateReader state, VmBackups backups, Vms vms, VmRestores restores) {
        this.mutations = mutations;
        this.state = state;
        this.backups = backups;
        this.vms = vms;
        this.restores = restores;
    }

    List<Endpoint> endpoints() {
        Access read = Access.operator("vms:read");
        Access write = Access.operator("vms:write");
        return List.of(
                Endpoint.list("vm_backups.list", PATH, read, Set.of("vm_id", "vm_name", "status"), this::list)
                        .withSignature(
                                signature("List the backups of VMs, including deleted VMs", Signature.Kind.LIST, null)),
                Endpoint.post("vm_backups.create", "/v1/vms/{vm_id}/backups", write, this::create)
                        .withSignature(signature("Back up all disks of a VM", Signature.Kind.START, null))
                        .audited(),
                Endpoint.get("vm_backups.get", ITEM, read, call -> Reply.resource(json(require(call))))
                        .withSignature(signature("Get a backup of a VM", Signature.Kind.GET, null)),
                Endpoint.delete("vm_backups.delete", ITEM, write, this::delete)
                        .withSignature(signature("Delete or cancel a backup of a VM", Signature.Kind.DELETE, null))
                        .audited(),
                Endpoint.post("vm_backups.restore", ITEM + "/restore", write, this::restore)
                        .withSignature(signature(
                                "Restore a backup in place or as a new VM; the receipt names the VM and the operation",
                                Signature.Kind.START,
                                Restore.class))
                        .audited());
    }

    private static Signature signature(String summary, Signature.Kind kind, @Nullable Class<? extends Record> request) {
        return new Signature(summary, kind, request, VmBackup.Response.class);
    }

    private static ObjectNode json(VmBackup backup) {
        return RecordJson.write(backup.response());
    }

    private Optional<ObjectNode> read(String id) {
        return backups.find(id).map(VmBackupHandlers::json);
    }

    private VmBackup find(Call call) {
        return backups.find(call.pathParameter("vm_backup_id")).orElseThrow(Refusals::notFound);
    }

    private VmBackup require(Call call) {
        VmBackup backup = find(call);
        if (backup.row().deleted()) {
            throw Refusals.deleted();
        }
        return backup;
    }

    private Reply list(Call call) {
        return state.read(handle -> ListQuery.of("vm_backups")
                .filter(call, "vm_id")
                .filter(call, "vm_name")
                .filter(call, "status")
                .live()
                .page(call, handle, (row, context) -> json(VmBackup.of(row))));
    }

    private Reply create(Call call) {
        return mutations.run(
                call,
                draft -> {
                    Vm vm = vms.find(call.pathParameter("vm_id"))
                            .filter(found -> !found.definition().isTemplate())
                            .orElseThrow(Refusals::notFound);
                    if (vm.row().deleted()) {
                        throw Refusals.deleted();
                    }
                    String id = draft.newId(VmBackup.ID_PREFIX);
                    draft.id("vm", vm.id()).id(KIND, id).resource(id).started(KIND, id);
                    backups.start(draft, id, vm, VmBackup.Trigger.MANUAL);
                    draft.change(Change.create(KIND, id, vm.name()));
                    Audit.allowed(draft, call, "vm_backups.create", vm.id());
                },
                this::read);
    }

    private Reply delete(Call call) {
        return mutations.run(
                call,
                draft -> {
                    VmBackup backup = find(call);
                    draft.id(KIND, backup.id());
                    if (backup.row().deleted()) {
                        return;
                    }
                    if (backups.inUse().contains(backup.id())) {
                        draft.refuse(Problem.of(ErrorCode.IN_USE, "the backup is being restored")
                                .withHint("vt vms operations list --status running"));
                    }
                    if (backup.status() == VmBackup.Status.RUNNING) {
                        VmBackups.append(
                                draft,
                                backup,
                                new VmBackupEvent.Failed("cancelled", null),
                                new VmBackupEvent.Deleted());
                    } else {
                        VmBackups.append(draft, backup, new VmBackupEvent.Deleted());
                    }
                    draft.change(
                            Change.delete(KIND, backup.id(), backup.created().vmName()));
                    Audit.allowed(draft, call, "vm_backups.delete", backup.id());
                },
                id -> Optional.empty());
    }

    private Reply restore(Call call) {
        Restore body = RequestReader.read(call.bodyObject(), Restore.class);
        return mutations.run(
                call,
                draft -> {
                    VmBackup backup = require(call);
                    requireRestorable(backup, body.nodeId());
                    Vm vm = vms.find(backup.vmId()).orElseThrow();
                    draft.expect(VmBackup.key(backup.id()), backup.row().resourceVersion());
                    String operation = body.name() == null
                            ? inPlace(draft, vm, backup, body)
                            : asNew(draft, body.name(), vm, backup, body);
                    draft.id(KIND, backup.id())
                            .id("operation", operation)
                            .resource(backup.id())
                            .started("operation", operation);
                    Audit.allowed(draft, call, "vm_backups.restore", backup.id());
                },
                this::read);
    }

    private void requireRestorable(VmBackup backup, @Nullable String nodeId) {
        backups.unusable(backup).ifPresent(problem -> {
            throw new ProblemException(problem);
        });
        if (nodeId != null && !backups.isReachable(nodeId)) {
            throw new ProblemException(
                    Problem.of(ErrorCode.NODE_NOT_ELIGIBLE, "node " + nodeId + " is unknown or offline")
                            .withHint("vt nodes list"));
        }
    }

    private String inPlace(Draft draft, Vm vm, VmBackup backup, Restore body) {
        if (vm.row().deleted()) {
            throw new ProblemException(Problem.of(ErrorCode.VM_STATE, "the backup's VM was deleted")
                    .withHint("restore it as a new VM: vt vms backups restore " + backup.id() + " --as " + vm.name()));
        }
        draft.id("vm", vm.id()).change(Change.update("vm", vm.id(), vm.name(), "restores"));
        return restores.inPlace(draft, vm, backup.restorePoint(), body.nodeId(), body.start());
    }

    private String asNew(Draft draft, String name, Vm source, VmBackup backup, Restore body) {
        String id = draft.newId("vm");
        draft.id("vm", id).change(Change.create("vm", id, name));
        return restores.asNew(draft, id, name, source, backup.restorePoint(), body.nodeId(), body.start());
    }
}
