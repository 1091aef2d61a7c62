package dev.vt.control.storage.orphan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.DataDisk;
import dev.vt.api.node.NodeHoldings;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.state.VmAbsence;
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
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The HTTP endpoints of orphans. */
final class OrphanHandlers {
    record OrphanAdoption(
            @Doc("Required for a volume. By default a VM keeps its name, and a disk gets one from its id.")
            @Name
            @Nullable
            String name,

            @Doc("The org that receives a volume.") @Schema.Id("org") @Nullable
            String orgId) {}

    private static final String PATH = "/v1/orphans";
    private static final String ITEM = PATH + "/{orphan_id}";

    private final ServerContext context;
    private final Orphans orphans;
    private final NodeReports reports;
    private final Workloads workloads;

    OrphanHandlers(ServerContext context, Orphans orphans, NodeReports reports, Workloads workloads) {
        this.context = context;
        this.orphans = orphans;
        this.reports = reports;
        this.workloads = workloads;
    }

    List<Endpoint> endpoints() {
        Access read = Access.operator("cluster:read");
        Access admin = Access.operator("cluster:admin");
        return List.of(
                Endpoint.list("orphans.list", PATH, read, Set.of("kind", "node_id"), this::list)
                        .withSignature(new Signature(
                                "List what nodes have and the restored log does not know",
                                Signature.Kind.LIST,
                                null,
                                Orphan.class)),
                Endpoint.post("orphans.adopt", ITEM + "/adopt", admin, this::adopt)
                        .withSignature(new Signature(
                                "Add an orphan to the log without restarting it",
                                Signature.Kind.UPDATE,
                                OrphanAdoption.class,
                                Orphan.class))
                        .audited(),
                Endpoint.delete("orphans.delete", ITEM, admin, this::delete)
                        .withSignature(new Signature(
                                "Stop an orphan and delete its data", Signature.Kind.DELETE, null, Orphan.class))
                        .audited());
    }

    private Reply list(Call call) {
        return context.state()
                .read(handle -> ListQuery.of("orphans")
                        .live()
                        .filter(call, "kind")
                        .filter(call, "node_id")
                        .page(call, handle, (row, statement) -> json(Orphan.of(row))));
    }

    private ObjectNode json(Orphan orphan) {
        return RecordJson.write(
                reports.of(orphan.nodeId()).map(orphan::withStatusFrom).orElse(orphan));
    }

    private Orphan target(Call call, Draft draft) {
        Orphan orphan = orphans.find(call.pathParameter("orphan_id")).orElseThrow(Refusals::notFound);
        draft.target(Orphan.key(orphan.row().id()), orphan.row().resourceVersion())
                .id("orphan", orphan.row().id());
        return orphan;
    }

    private Reply adopt(Call call) {
        OrphanAdoption request = RequestReader.read(call.bodyObject(), OrphanAdoption.class);
        return context.mutations()
                .run(
                        call,
                        draft -> {
                            Orphan orphan = target(call, draft);
                            if (orphan.row().deleted() || orphan.deleting()) {
                                draft.refuse(
                                        Problem.of(ErrorCode.INVALID_STATE, "the orphan is already adopted or deleted")
                                                .withHint("vt cluster orphans list"));
                                return;
                            }
                            // First, so that its address passes to the adopted resource.
                            orphan.append(draft, new OrphanEvent.Deleted(true));
                            adopt(draft, orphan, request);
                            draft.resource(orphan.row().id())
                                    .change(Change.update("orphan", orphan.row().id(), orphan.resourceId(), "adopted"));
                            Audit.allowed(draft, call, "orphans.adopt", orphan.resourceId());
                        },
                        id -> orphans.find(id).map(this::json));
    }

    private void adopt(Draft draft, Orphan orphan, OrphanAdoption request) {
        String id = orphan.resourceId();
        String nodeId = orphan.nodeId();
        Supplier<ProblemException> unreported = () -> new ProblemException(
                Problem.of(ErrorCode.INVALID_STATE, "node " + nodeId + " has not reported " + id + " to this server")
                        .withHint("check that it is online: vt nodes list"));
        NodeHoldings holdings = reports.of(nodeId).orElseThrow(unreported);
        switch (orphan.kind()) {
            case VM -> {
                NodeHoldings.HeldVm vm = holdings.vm(id).orElseThrow(unreported);
                adoptDisksOf(draft, vm, nodeId, holdings);
                adoptVm(draft, orphan, vm, request.name());
            }
            case DISK ->
                workloads.disks().adopt(draft, nodeId, holdings.disk(id).orElseThrow(unreported), request.name());
            case INSTANCE ->
                workloads.instances().adopt(draft, nodeId, holdings.instance(id).orElseThrow(unreported));
            case VOLUME ->
                workloads
                        .volumes()
                        .adopt(
                                draft,
                                nodeId,
                                holdings.volume(id).orElseThrow(unreported),
                                request.orgId(),
                                request.name());
        }
    }

    /** Without them, the VM's next start would lack these disks. */
    private void adoptDisksOf(Draft draft, NodeHoldings.HeldVm vm, String nodeId, NodeHoldings holdings) {
        List<Orphan> open = orphans.openOn(nodeId);
        for (DataDisk disk : vm.planned().dataDisks()) {
            open.stream()
                    .filter(orphan -> orphan.resourceId().equals(disk.diskId()))
                    .forEach(orphan -> orphan.append(draft, new OrphanEvent.Deleted(true)));
            boolean detached = workloads
                    .disks()
                    .find(disk.diskId())
                    .filter(known -> known.attachment() != null)
                    .isEmpty();
            holdings.disk(disk.diskId()).filter(held -> detached).ifPresent(held -> {
                workloads.disks().adopt(draft, nodeId, held, null);
                workloads.disks().attach(draft, disk, vm.planned().vmId());
            });
        }
    }

    private void adoptVm(Draft draft, Orphan orphan, NodeHoldings.HeldVm held, @Nullable String name) {
        Vm known = workloads.vms().find(orphan.resourceId()).orElse(null);
        if (known == null) {
            workloads.restoredVms().adopt(draft, orphan.nodeId(), held, name);
        } else if (!VmAbsence.isAway(known.reasonCode()) || known.row().deleted()) {
            draft.refuse(Problem.of(
                            ErrorCode.INVALID_STATE,
                            "this is an outdated copy: VM " + known.name() + " is on another node or was deleted")
                    .withHint("vt cluster orphans delete " + orphan.row().id()));
        } else if (name != null && !name.equals(known.name())) {
            draft.refuse(Problem.of(ErrorCode.INVALID_ARGUMENT, "a VM that moved keeps its name")
                    .withHint("vt cluster orphans adopt " + orphan.row().id()));
        } else {
            workloads.restoredVms().align(draft, known, orphan.nodeId(), held);
        }
    }

    private Reply delete(Call call) {
        return context.mutations()
                .run(
                        call,
                        draft -> {
                            Orphan orphan = target(call, draft);
                            if (!orphan.row().deleted() && !orphan.deleting()) {
                                orphan.append(draft, new OrphanEvent.DeletionRequested());
                                draft.change(
                                        Change.delete("orphan", orphan.row().id(), orphan.resourceId()));
                                Audit.allowed(draft, call, "orphans.delete", orphan.resourceId());
                            }
                        },
                        id -> Optional.empty());
    }
}
