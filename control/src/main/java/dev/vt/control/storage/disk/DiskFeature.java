package dev.vt.control.storage.disk;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.compute.vmdisk.Disk;
import dev.vt.control.compute.vmdisk.DiskEvent;
import dev.vt.control.compute.vmdisk.DiskProjection;
import dev.vt.control.compute.vmdisk.Disks;
import dev.vt.control.compute.vmnetwork.VmNetworks;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.http.Signature.Kind;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.storage.pool.NodePools;
import dev.vt.control.storage.pool.Pools;
import dev.vt.control.storage.pool.StoragePool;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Serves the disk endpoints. */
public final class DiskFeature implements Feature {
    private static final long MIB = 1L << 20;
    private static final long MAX_BYTES = 16L << 40;

    record Create(
            @Name String name,

            @Doc("A multiple of 1 MiB.") @Range(min = MIB, max = MAX_BYTES)
            long sizeBytes,

            @Doc("By default, the node with the most unallocated space.") @Schema.Id("node") @Nullable
            String nodeId,

            @Doc("By default, the node's default pool.") @Text(min = 1, max = 32) @Nullable
            String pool) {}

    record Attach(@Schema.Id("vm") String vmId) {}

    record Grow(
            @Doc("The new size, a multiple of 1 MiB.") @Range(min = MIB, max = MAX_BYTES)
            long sizeBytes) {}

    private static final String PATH = "/v1/disks";
    private static final String ITEM = PATH + "/{disk_id}";

    private final Mutations mutations;
    private final StateReader state;
    private final Pools pools;
    private final Vms vms;

    public DiskFeature(Mutations mutations, StateReader state, Pools pools, Vms vms) {
        this.mutations = mutations;
        this.state = state;
        this.pools = pools;
        this.vms = vms;
    }

    @Override
    public String name() {
        return "disk";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new DiskProjection());
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        DiskEvent.CODEC.register(schemas);
    }

    @Override
    public List<OverviewSource> overview() {
        return List.of(
                OverviewSource.problems("data disks", Access.operator("vms:read"), () -> state.read(Disks::problems)));
    }

    @Override
    public List<Endpoint> endpoints() {
        Access read = Access.operator("vms:read");
        Access write = Access.operator("vms:write");
        return List.of(
                Endpoint.list("disks.list", PATH, read, Set.of("name", "node_id", "vm_id"), this::list)
                        .withSignature(signature("List data disks", Kind.LIST, null)),
                Endpoint.post("disks.create", PATH, write, this::create)
                        .withSignature(signature("Create a blank data disk", Kind.CREATE, Create.class))
                        .audited(),
                Endpoint.get(
                                "disks.get",
                                ITEM,
                                read,
                                call -> Reply.resource(read(find(call).id()).orElseThrow(Refusals::deleted)))
                        .withSignature(signature("Get a data disk", Kind.GET, null)),
                Endpoint.delete("disks.delete", ITEM, write, this::delete)
                        .withSignature(signature("Delete a detached disk and its data", Kind.DELETE, null))
                        .audited(),
                Endpoint.post("disks.attach", ITEM + "/attach", write, this::attach)
                        .withSignature(signature("Attach a disk to a stopped VM", Kind.UPDATE, Attach.class))
                        .audited(),
                Endpoint.post("disks.detach", ITEM + "/detach", write, this::detach)
                        .withSignature(signature("Detach a disk from its stopped VM", Kind.UPDATE, null))
                        .audited(),
                Endpoint.post("disks.grow", ITEM + "/grow", write, this::grow)
                        .withSignature(signature("Grow a disk", Kind.UPDATE, Grow.class))
                        .audited());
    }

    private static Signature signature(String summary, Kind kind, @Nullable Class<? extends Record> request) {
        return new Signature(summary, kind, request, DiskResponse.class);
    }

    private Reply list(Call call) {
        return state.read(handle -> {
            List<NodePools> nodes = pools.of(handle, Nodes.all(handle));
            Map<String, String> vmNames = Vms.names(handle);
            return Disks.page(
                    call,
                    handle,
                    disk -> json(
                            disk,
                            nodes,
                            disk.attachment() == null
                                    ? null
                                    : vmNames.get(disk.attachment().vmId())));
        });
    }

    private Optional<ObjectNode> read(String id) {
        return state.read(handle -> Disks.find(handle, id))
                .filter(disk -> !disk.row().deleted())
                .map(disk -> json(disk, pools.all(), holderName(disk)));
    }

    private static ObjectNode json(Disk disk, List<NodePools> nodes, @Nullable String vmName) {
        String pool = nodes.stream()
                .filter(node -> node.nodeId().equals(disk.nodeId()))
                .findFirst()
                .map(node -> node.resolve(disk.pool()))
                .orElse(disk.pool());
        return RecordJson.write(DiskResponse.of(disk, pool, vmName));
    }

    private Disk find(Call call) {
        return state.read(handle -> Disks.find(handle, call.pathParameter("disk_id")))
                .orElseThrow(Refusals::notFound);
    }

    private Reply create(Call call) {
        Create body = RequestReader.read(call.bodyObject(), Create.class);
        requireWholeMib(body.sizeBytes());
        return mutations.run(
                call,
                draft -> {
                    String nodeId = body.nodeId() != null
                            ? body.nodeId()
                            : choosePool(pools.all(), body).nodeId();
                    StoragePool pool = choosePool(List.of(pools.lock(draft, nodeId)), body);
                    boolean pinned = body.nodeId() != null || body.pool() != null;
                    String id = Disks.create(
                            draft, new DiskEvent.Created(body.name(), body.sizeBytes(), nodeId, pool.name(), pinned));
                    draft.id("disk", id).resource(id).created();
                    Audit.allowed(draft, call, "disks.create", id);
                },
                this::read);
    }

    private static StoragePool choosePool(List<NodePools> nodes, Create body) {
        return accepted(DiskDecider.choosePool(nodes, body.pool(), body.sizeBytes()))
                .getFirst();
    }

    private static <T> List<T> accepted(Decision<T> decision) {
        return switch (decision) {
            case Decision.Accepted<T>(List<T> values) -> values;
            case Decision.Refused<T>(Problem problem) -> throw new ProblemException(problem);
        };
    }

    private static void requireWholeMib(long bytes) {
        new Checks()
                .that(bytes % MIB == 0, "/size_bytes", "must be a multiple of 1 MiB")
                .done();
    }

    private Reply attach(Call call) {
        String vmId = RequestReader.read(call.bodyObject(), Attach.class).vmId();
        return change(
                call,
                "attached",
                (draft, disk) -> DiskDecider.attach(
                        disk, holderName(disk), holder(draft, vmId), nodeId -> pools.lock(draft, nodeId)));
    }

    private Reply detach(Call call) {
        return change(
                call,
                "detached",
                (draft, disk) -> disk.attachment() == null
                        ? Decision.unchanged()
                        : DiskDecider.detach(
                                disk,
                                holder(draft, disk.attachment().vmId()),
                                vms.newestSnapshotTime(disk.attachment().vmId()).orElse(null)));
    }

    private Reply grow(Call call) {
        long sizeBytes = RequestReader.read(call.bodyObject(), Grow.class).sizeBytes();
        requireWholeMib(sizeBytes);
        return change(
                call,
                "grown",
                (draft, disk) -> DiskDecider.grow(
                        disk,
                        disk.attachment() == null
                                ? null
                                : holder(draft, disk.attachment().vmId()),
                        sizeBytes,
                        nodeId -> pools.lock(draft, nodeId)));
    }

    private Reply delete(Call call) {
        return mutations.run(
                call,
                draft -> {
                    Disk disk = find(call);
                    append(
                            call,
                            draft,
                            disk,
                            DiskDecider.delete(disk, holderName(disk)),
                            Change.delete("disk", disk.id(), disk.name()));
                },
                id -> Optional.empty());
    }

    private Reply change(Call call, String summary, BiFunction<Draft, Disk, Decision<DiskEvent>> decider) {
        return mutations.run(
                call,
                draft -> {
                    Disk disk = find(call);
                    if (disk.row().deleted()) {
                        throw Refusals.deleted();
                    }
                    draft.resource(disk.id());
                    append(
                            call,
                            draft,
                            disk,
                            decider.apply(draft, disk),
                            Change.update("disk", disk.id(), disk.name(), summary));
                },
                this::read);
    }

    private static void append(Call call, Draft draft, Disk disk, Decision<DiskEvent> decision, Change change) {
        draft.target(Disk.key(disk.id()), disk.row().resourceVersion()).id("disk", disk.id());
        List<DiskEvent> events = accepted(decision);
        events.forEach(event -> Disks.append(draft, disk, event));
        if (!events.isEmpty()) {
            draft.change(change);
            Audit.allowed(draft, call, call.endpoint().operation(), disk.id());
        }
    }

    private @Nullable String holderName(Disk disk) {
        return Optional.ofNullable(disk.attachment())
                .flatMap(attachment -> vms.find(attachment.vmId()))
                .map(Vm::name)
                .orElse(null);
    }

    /** Reads a VM, and requires that neither it nor its disks change before the draft is applied. */
    private DiskDecider.Holder holder(Draft draft, String vmId) {
        Vm vm = vms.find(vmId)
                .filter(found -> found.status() != VmStatus.DELETED)
                .orElseThrow(() -> new ProblemException(
                        Problem.of(ErrorCode.NOT_FOUND, "the VM does not exist").withHint("vt vms list")));
        return state.read(handle -> {
            draft.expect(vm.key(), vm.row().resourceVersion()).require(Disks.guard(handle, vmId));
            List<Disk> disks = Disks.attached(handle, vmId);
            return new DiskDecider.Holder(
                    vmId,
                    vm.name(),
                    vm.status(),
                    vm.operation() != null,
                    vm.place() != null,
                    vm.homeNodeId(disks),
                    disks,
                    VmNetworks.interfaces(handle).getOrDefault(vmId, List.of()).size());
        });
    }
}
