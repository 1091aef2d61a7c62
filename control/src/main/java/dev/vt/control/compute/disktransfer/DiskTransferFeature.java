package dev.vt.control.compute.disktransfer;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.vt.api.node.DiskConversion;
import dev.vt.control.apps.AppsDomain;
import dev.vt.control.compute.exec.InstanceCommands;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.VmOperations;
import dev.vt.control.compute.vm.VmSnapshot;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vm.state.VmLocation;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.compute.vmdisk.Disk;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeState;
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
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.iam.audit.ReadAudits;
import dev.vt.images.client.UrlDownload;
import dev.vt.images.registry.RegistryAccess;
import dev.vt.kernel.Digests;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.IdSource;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Serves disk imports and exports. Every request runs on the leader, which has the transfers. */
public final class DiskTransferFeature implements Feature {
    record NewImport(
            @Doc("Default: disk, which includes OVA archives.")
            DiskImport.@Nullable Kind kind,

            @Doc("An HTTP or HTTPS URL that the server downloads, instead of an upload.") @Text(max = 8192) @Nullable
            String url,

            @Doc("The name of the file to upload.") @Text(min = 1, max = 255) @Nullable
            String fileName,

            @Doc("The length of the file to upload.") @Range(min = 1, max = MAX_FILE_BYTES) @Nullable
            Long sizeBytes,

            @Doc("The import fails unless the file has this checksum.") @Text(pattern = "^[0-9a-fA-F]{64}$") @Nullable
            String sha256) {
        @Override
        public String toString() {
            return "NewImport[redacted]";
        }
    }

    record NewExport(
            @Doc("Required unless the VM is stopped.") @Schema.Id("snap") @Nullable
            String snapshotId,

            @Doc("A data disk of the VM, instead of its root disk.") @Schema.Id("disk") @Nullable
            String diskId,

            @Nullable Boolean compress) {}

    record DiskImports(List<DiskImport> items) {}

    record DiskExports(List<DiskExport> items) {}

    private static final long MAX_FILE_BYTES = 64L << 40;
    private static final Duration UPLOAD_IDLE_TIMEOUT = Duration.ofMinutes(5);
    /** Below the timeouts of clients and of forwarding. */
    private static final Duration PART_TIMEOUT = Duration.ofSeconds(15);

    private static final String IMPORTS = "/v1/disk-imports";
    private static final String IMPORT = IMPORTS + "/{import_id}";
    private static final String EXPORTS = "/v1/disk-exports";
    private static final String EXPORT = EXPORTS + "/{export_id}";
    private static final Access READ = Access.operator("vms:read");
    private static final Access WRITE = Access.operator("vms:write");

    private final Transfers<ImportJob> imports = new Transfers<>("import");
    private final Transfers<ExportJob> exports = new Transfers<>("export");
    private final ImportJob.Services services;
    private final Nodes nodes;
    private final Vms vms;
    private final VmOperations operations;
    private final ReadAudits audits;
    private final IdSource ids;

    public DiskTransferFeature(
            AppsDomain apps,
            InstanceCommands commands,
            Nodes nodes,
            Vms vms,
            VmOperations operations,
            ReadAudits audits,
            IdSource ids) {
        this.services = new ImportJob.Services(
                commands, () -> converters(nodes), apps.registries, apps.registry.clusterImages());
        this.nodes = nodes;
        this.vms = vms;
        this.operations = operations;
        this.audits = audits;
        this.ids = ids;
    }

    /** The random order spreads the work, and lets a retry avoid a node without enough free space. */
    private static List<Node> converters(Nodes nodes) {
        List<Node> usable = new ArrayList<>(nodes.all());
        usable.removeIf(node -> node.deleted()
                || node.state() != NodeState.Admission.ACTIVE
                || node.health() == NodeState.Health.OFFLINE);
        Collections.shuffle(usable);
        return usable;
    }

    @Override
    public String name() {
        return "disk_transfer";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.post("disk_imports.create", IMPORTS, WRITE, this::startImport)
                        .withSignature(returns("Import a disk or an ISO image", NewImport.class, DiskImport.class))
                        .audited(),
                Endpoint.get(
                                "disk_imports.list",
                                IMPORTS,
                                READ,
                                _ -> ok(new DiskImports(all(imports, ImportJob::view))))
                        .withSignature(returns("List the running and recent imports", null, DiskImports.class))
                        .onLeader(),
                Endpoint.get(
                                "disk_imports.get",
                                IMPORT,
                                READ,
                                call -> ok(importOf(call).view()))
                        .withSignature(returns("Get an import", null, DiskImport.class))
                        .onLeader(),
                Endpoint.post("disk_imports.add_part", IMPORT + "/parts", WRITE, this::addPart)
                        .withSignature(new Signature(
                                "Upload up to 8 MiB at an offset, after a number of zeros; continue at received_bytes",
                                Kind.UPLOAD,
                                null,
                                DiskImport.class))
                        .withParameters(Set.of("offset", "zeros"))
                        .withMaxBody(UploadedFile.MAX_PART_BYTES)
                        .withoutKey(),
                Endpoint.delete("disk_imports.cancel", IMPORT, WRITE, call -> cancel(call, importOf(call)))
                        .withSignature(returns("Cancel an import", null, DiskImport.class))
                        .audited(),
                Endpoint.post("disk_exports.create", "/v1/vms/{vm_id}/exports", WRITE, this::startExport)
                        .withSignature(returns("Export a disk of a VM as qcow2", NewExport.class, DiskExport.class))
                        .audited(),
                Endpoint.get(
                                "disk_exports.list",
                                EXPORTS,
                                READ,
                                _ -> ok(new DiskExports(all(exports, ExportJob::view))))
                        .withSignature(returns("List the running and recent exports", null, DiskExports.class))
                        .onLeader(),
                Endpoint.get(
                                "disk_exports.get",
                                EXPORT,
                                READ,
                                call -> ok(exportOf(call).view()))
                        .withSignature(returns("Get an export", null, DiskExport.class))
                        .onLeader(),
                Endpoint.get("disk_exports.download", EXPORT + "/file", WRITE, this::download)
                        .withSignature(
                                new Signature("Download a ready export, once", Kind.DOWNLOAD, null, DiskExport.class))
                        .onLeader()
                        .audited(),
                Endpoint.delete("disk_exports.cancel", EXPORT, WRITE, call -> cancel(call, exportOf(call)))
                        .withSignature(returns("Cancel an export", null, DiskExport.class))
                        .audited());
    }

    private static Signature returns(
            String summary, @Nullable Class<? extends Record> request, Class<? extends Record> response) {
        return new Signature(summary, Kind.GET, request, response);
    }

    private static <T extends Transfer, V> List<V> all(Transfers<T> transfers, Function<T, V> view) {
        return transfers.all().stream().map(view).toList();
    }

    private static Reply ok(Record view) {
        return Reply.ok(RecordJson.write(view));
    }

    private ImportJob importOf(Call call) {
        return imports.require(call.pathParameter("import_id"));
    }

    private ExportJob exportOf(Call call) {
        return exports.require(call.pathParameter("export_id"));
    }

    private void audit(Call call, String resource) {
        audits.record(call, call.endpoint().operation(), resource);
    }

    /** A retry has the same caller, idempotency key, path and body. */
    private static String identity(Call call) {
        return String.join(
                " ",
                call.caller().actor().id(),
                call.idempotencyKey().orElseThrow(),
                call.path(),
                Digests.sha256Hex(call.bodyBytes()));
    }

    private Reply startImport(Call call) {
        NewImport body = RequestReader.read(call.bodyObject(), NewImport.class);
        Optional<URI> url = Optional.ofNullable(body.url()).flatMap(UrlDownload::parse);
        Checks checks = new Checks();
        if (body.url() == null) {
            checks.required("/file_name", body.fileName()).required("/size_bytes", body.sizeBytes());
        } else {
            checks.that(url.isPresent(), "/url", "must be an http or https URL without a user name or password")
                    .that(
                            body.fileName() == null && body.sizeBytes() == null,
                            "/url",
                            "cannot be combined with file_name or size_bytes");
        }
        checks.done();
        ImportJob.Request request = new ImportJob.Request(
                requireNonNullElse(body.kind(), DiskImport.Kind.DISK),
                url.map(found -> found.getPath().substring(found.getPath().lastIndexOf('/') + 1))
                        .orElseGet(() -> requireNonNull(body.fileName())),
                url.<ImportJob.Source>map(ImportJob.Source.Url::new)
                        .orElseGet(() -> new ImportJob.Source.Upload(
                                new UploadedFile(requireNonNull(body.sizeBytes()), UPLOAD_IDLE_TIMEOUT))),
                body.sha256(),
                new RegistryAccess.Author(
                        call.caller().actor().type(), call.caller().actor().id()));
        return ok(imports.start(identity(call), () -> {
                    String id = ids.next("imp");
                    audit(call, id);
                    return new ImportJob(id, services, request);
                })
                .view());
    }

    private Reply addPart(Call call) {
        ImportJob job = importOf(call);
        UploadedFile file = job.upload()
                .orElseThrow(() -> new ProblemException(
                        Problem.of(ErrorCode.INVALID_STATE, "this import downloads its file from a URL")));
        long offset = call.number("offset", 0, 0, file.size());
        long zeros = call.number("zeros", 0, 0, file.size());
        try {
            call.writeBodyTo(file.part(offset, zeros, PART_TIMEOUT));
        } catch (InterruptedIOException e) {
            throw new ProblemException(Problem.of(ErrorCode.UNAVAILABLE, "the server is stopping"));
        }
        return ok(job.view());
    }

    private Reply cancel(Call call, Transfer transfer) {
        if (!transfer.hasEnded()) {
            audit(call, transfer.id());
            transfer.cancel();
        }
        return ok(transfer.view());
    }

    private Reply startExport(Call call) {
        NewExport body = RequestReader.read(call.bodyObject(), NewExport.class);
        Vm vm = vms.find(call.pathParameter("vm_id"))
                .filter(found -> !found.row().deleted() && !found.definition().isTemplate())
                .orElseThrow(Refusals::notFound);
        Node node = nodeOf(vm);
        requireReadable(vm, body.snapshotId());
        Optional<Disk> disk = Optional.ofNullable(body.diskId()).map(id -> dataDisk(vm, id));
        DiskConversion request = new DiskConversion(
                requireNonNullElse(body.diskId(), vm.id()), body.snapshotId(), Boolean.TRUE.equals(body.compress()));
        String fileName = disk.map(Disk::name).orElse(vm.name()) + ".qcow2";
        return ok(exports.start(identity(call), () -> {
                    audit(call, vm.id());
                    return new ExportJob(ids.next("exp"), services.commands(), node, request, vm.id(), fileName);
                })
                .view());
    }

    private Node nodeOf(Vm vm) {
        VmLocation place = vm.place();
        if (place == null || !vm.diskExists()) {
            throw refusal(
                    ErrorCode.VM_STATE,
                    "VM " + vm.name() + " has no disk until its first start",
                    "vt vms start " + vm.name());
        }
        return nodes.find(place.nodeId()).orElseThrow(Refusals::notFound);
    }

    private void requireReadable(Vm vm, @Nullable String snapshotId) {
        if (snapshotId != null) {
            if (operations
                    .snapshot(vm.id(), snapshotId)
                    .filter(VmSnapshot::isComplete)
                    .isEmpty()) {
                throw refusal(
                        ErrorCode.NOT_FOUND,
                        "VM " + vm.name() + " has no such snapshot, or the snapshot is not complete",
                        "vt vms snapshots list " + vm.name());
            }
        } else if (vm.operation() != null) {
            throw refusal(ErrorCode.VM_BUSY, "VM " + vm.name() + " is busy", "vt vms operations list");
        } else if (vm.status() != VmStatus.STOPPED && vm.status() != VmStatus.ERROR) {
            throw refusal(
                    ErrorCode.VM_MUST_STOP,
                    "VM " + vm.name() + " is " + vm.status().word() + "; stop it, or export a snapshot",
                    "vt vms snapshots create " + vm.name());
        }
    }

    private Disk dataDisk(Vm vm, String id) {
        return vms.disks(vm.id()).stream()
                .filter(disk -> disk.row().id().equals(id))
                .findFirst()
                .orElseThrow(() -> refusal(
                        ErrorCode.NOT_FOUND, "the disk is not attached to VM " + vm.name(), "vt vms disks list"));
    }

    private Reply download(Call call) {
        ExportJob export = exportOf(call);
        Reply file = export.download();
        audit(call, export.vmId());
        return file;
    }

    private static ProblemException refusal(ErrorCode code, String detail, String hint) {
        return new ProblemException(Problem.of(code, detail).withHint(hint));
    }
}
