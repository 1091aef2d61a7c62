package dev.vt.control.compute.vm.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.vt.control.apps.release.ReleaseImage;
import dev.vt.control.compute.vm.HaRequest;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.VmChanges;
import dev.vt.control.compute.vm.VmViews;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vm.guest.GuestSettings;
import dev.vt.control.compute.vm.scheduling.VmCopies;
import dev.vt.control.compute.vm.scheduling.VmPlacementChanges;
import dev.vt.control.compute.vm.state.BackupSchedule;
import dev.vt.control.compute.vm.state.VmCommand;
import dev.vt.control.compute.vm.state.VmDefinition;
import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.compute.vm.state.VmGuest;
import dev.vt.control.compute.vm.state.VmImage;
import dev.vt.control.compute.vm.state.VmOperation;
import dev.vt.control.compute.vm.state.VmPlacementSettings;
import dev.vt.control.compute.vm.state.VmState;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.fleet.node.NodeLabels;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.kernel.lease.Fencing;
import dev.vt.scheduler.view.Resources;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** HTTP endpoints for the lifecycle of VMs. */
final class VmHandlers {
    /** The resources in a request. An absent value takes its default, or stays unchanged in an update. */
    record Size(
            @Nullable Long cpuMillis,
            @Nullable Long memoryBytes,
            @Nullable Long diskBytes) {
        Resources or(Resources otherwise) {
            return new Resources(
                    cpuMillis == null ? otherwise.cpuMillis() : cpuMillis,
                    memoryBytes == null ? otherwise.memoryBytes() : memoryBytes,
                    diskBytes == null ? otherwise.diskBytes() : diskBytes);
        }
    }

    /**
     * The body of a create request.
     *
     * @param image required unless a template or an ISO is given; with only an ISO, the disk starts empty
     * @param firmware the firmware that boots the disk in the image
     * @param sshKeys the SSH public keys that the guest system authorizes
     * @param start whether to start the VM after creating it
     */
    record Body(
            @Nullable String name,
            @Nullable String image,
            @Nullable String firmware,
            @Nullable List<String> sshKeys,
            @Nullable String userData,
            @Nullable String iso,
            @Nullable String templateId,
            @Nullable List<String> command,
            @Nullable String driver,
            @Nullable String policy,
            @Nullable String nodeId,
            @Nullable Boolean preemptible,
            @Nullable Boolean nestedVirtualization,
            @Nullable Size resources,
            @Nullable Map<String, String> labels,
            @JsonProperty("protected") @Nullable Boolean isProtected,
            @Nullable BackupScheduleRequest backup,
            @Nullable HaRequest ha,
            @Nullable Boolean start) {
        @Override
        public String toString() {
            return "Body[redacted]";
        }
    }

    /** The body of an update, as a JSON Merge Patch: null removes a label. */
    record Update(
            @Nullable String name,
            @Nullable String userData,
            @Nullable String iso,
            @Nullable String policy,
            @Nullable Boolean preemptible,
            @Nullable Boolean nestedVirtualization,
            @Nullable List<String> command,
            @Nullable Size resources,
            @Nullable Map<String, @Nullable String> labels,
            @Nullable BackupScheduleRequest backup,
            @Nullable HaRequest ha,
            @JsonProperty("protected") @Nullable Boolean isProtected) {
        @Override
        public String toString() {
            return "Update[redacted]";
        }
    }

    record Stop(@Nullable Integer graceSeconds) {}

    private static final String PATH = "/v1/vms";
    private static final String ITEM = PATH + "/{vm_id}";
    private static final Resources DEFAULT = new Resources(1000, 512L << 20, 4L << 30);
    private static final Set<String> DRIVERS = Set.of("firecracker", "qemu", "sim");
    private static final int MAX_WORDS = 64;
    private static final int MAX_COMMAND = 4096;
    private static final int MAX_GRACE = 3600;

    private final Mutations mutations;
    private final StateReader state;
    private final Vms vms;
    private final VmChanges changes;
    private final VmCopies copies;
    private final VmPlacementChanges placing;
    private final GuestSettings guests;
    private final Function<String, ReleaseImage> images;

    /** @param images resolves an image reference on behalf of an operator */
    VmHandlers(
            Mutations mutations,
            StateReader state,
            Vms vms,
            VmCopies copies,
            VmPlacementChanges placing,
            GuestSettings guests,
            Function<String, ReleaseImage> images) {
        this.mutations = mutations;
        this.state = state;
        this.vms = vms;
        this.changes = new VmChanges(mutations, vms, false);
        this.copies = copies;
        this.placing = placing;
        this.guests = guests;
        this.images = images;
    }

    List<Endpoint> endpoints() {
        Access read = Access.operator("vms:read");
        Access write = Access.operator("vms:write");
        return List.of(
                Endpoint.list("vms.list", PATH, read, Set.of("name", "status", "node_id"), this::list),
                Endpoint.post("vms.create", PATH, write, this::create).audited(),
                Endpoint.get("vms.get", ITEM, read, changes::get),
                Endpoint.patch("vms.update", ITEM, write, this::update).audited(),
                Endpoint.delete("vms.delete", ITEM, write, call -> changes.delete(call, call.flag("force")))
                        .audited()
                        .withParameters(Set.of("force")),
                Endpoint.post("vms.start", ITEM + "/start", write, this::start).audited(),
                Endpoint.post("vms.stop", ITEM + "/stop", write, this::stop).audited(),
                Endpoint.post(
                                "vms.reboot",
                                ITEM + "/reboot",
                                write,
                                call -> act(call, new VmCommand.Reboot(), "reboots"))
                        .audited(),
                Endpoint.post("vms.pause", ITEM + "/pause", write, call -> act(call, new VmCommand.Pause(), "pauses"))
                        .audited(),
                Endpoint.post(
                                "vms.resume",
                                ITEM + "/resume",
                                write,
                                call -> act(call, new VmCommand.Resume(), "resumes"))
                        .audited());
    }

    private Reply list(Call call) {
        return state.read(handle -> {
            VmViews views = vms.views(handle);
            return views.listQuery()
                    .filter(call, "name")
                    .filter(call, "status", "shown_status")
                    .filter(call, "node_id")
                    .equal("template", false)
                    .live()
                    .page(call, handle, (row, context) -> vms.show(handle, views, Vm.of(row)));
        });
    }

    private Reply create(Call call) {
        Body body = call.body(Body.class);
        if (body.templateId() != null) {
            return createFromTemplate(call, body, body.templateId());
        }
        Resources resources =
                body.resources() == null ? DEFAULT : body.resources().or(DEFAULT);
        Map<String, String> labels = Objects.requireNonNullElse(body.labels(), Map.of());
        List<String> command = Objects.requireNonNullElse(body.command(), List.of());
        boolean blank =
                body.image() == null && body.iso() != null && !body.iso().isEmpty();
        String firmware = blank && body.firmware() == null ? "bios" : body.firmware();
        Checks checks = new Checks()
                .name("/name", body.name())
                .required("/image", blank ? body.iso() : body.image())
                .text("/image", body.image(), 512);
        check(checks, resources, command, labels);
        if (body.driver() != null) {
            checks.oneOf("/driver", body.driver(), DRIVERS);
        }
        if (firmware != null) {
            checks.oneOf("/firmware", firmware, VmImage.FIRMWARE)
                    .that(
                            command.isEmpty(),
                            "/command",
                            "cannot be combined with firmware: the system on the disk decides what runs")
                    .that(!"firecracker".equals(body.driver()), "/driver", "must support firmware boot: use qemu");
        }
        List<String> sshKeys = Objects.requireNonNullElse(body.sshKeys(), List.of());
        checkKeys(checks, sshKeys, firmware);
        checks.done();
        if (!vms.supported()) {
            throw new ProblemException(Vms.unsupported());
        }
        GuestSettings.Wanted guest = guests.read(call, body.userData(), body.iso());
        VmDefinition definition = new VmDefinition(
                Objects.requireNonNull(body.name()),
                image(body.image(), firmware, sshKeys),
                command,
                // qemu is the only real driver that supports firmware boot.
                body.driver() == null && firmware != null ? "qemu" : body.driver(),
                resources,
                labels,
                Boolean.TRUE.equals(body.isProtected()),
                null,
                false);
        return mutations.run(
                call,
                draft -> {
                    String id = draft.newId("vm");
                    draft.expect(Vm.key(id), 0).id("vm", id).resource(id).created();
                    VmState created = Vm.decide(draft, id, new VmState.Absent(), new VmCommand.Create(definition));
                    placing.set(draft, id, VmPlacementSettings.NONE, placement(body));
                    NestedVirtualization.setOnNew(draft, id, definition.driver(), body.nestedVirtualization());
                    guests.setOnNew(draft, id, definition, VmGuest.NONE, guest);
                    if (Boolean.TRUE.equals(body.start())) {
                        Vm.decide(draft, id, created, new VmCommand.Start());
                        draft.waitFor("vm", id);
                    }
                    protect(draft, id, null, body.backup(), body.ha());
                    VmChanges.claimName(draft, id, definition.name(), false);
                    draft.change(Change.create("vm", id, definition.name()));
                    Audit.allowed(draft, call, "vms.create", id);
                },
                changes::read);
    }

    /** @param reference null for an empty disk */
    private VmImage image(@Nullable String reference, @Nullable String firmware, List<String> sshKeys) {
        if (reference == null) {
            return VmImage.blank(Objects.requireNonNull(firmware), sshKeys);
        }
        ReleaseImage image = images.apply(reference);
        return new VmImage(reference, image.digest(), image.platforms(), firmware, sshKeys);
    }

    /** Creates a VM from a template's disk. Settings in the request override the template's. */
    private Reply createFromTemplate(Call call, Body body, String templateId) {
        Checks given = new Checks().name("/name", body.name());
        if (body.image() != null || body.driver() != null || body.firmware() != null) {
            given.error(
                    "/template_id",
                    "invalid",
                    "cannot be combined with image, firmware or driver, which the template sets");
        }
        given.done();
        GuestSettings.Wanted guest = guests.read(call, body.userData(), body.iso());
        boolean start = Boolean.TRUE.equals(body.start());
        return mutations.run(
                call,
                draft -> {
                    Vm template = vms.find(templateId)
                            .filter(vm -> vm.definition().isTemplate() && vm.status() == VmStatus.STOPPED)
                            .orElseThrow(() -> new ProblemException(Problem.of(
                                    ErrorCode.NOT_FOUND, "the template does not exist or is not available yet")));
                    VmDefinition definition = fromTemplate(template, body);
                    String id = draft.newId("vm");
                    String operation = draft.newId("op");
                    draft.expect(template.key(), template.row().resourceVersion())
                            .id("vm", id)
                            .id("operation", operation)
                            .resource(id)
                            .created()
                            .waitFor("operation", operation);
                    copies.add(draft, id, definition, template, VmOperation.create(operation, templateId), start);
                    protect(draft, id, null, body.backup(), body.ha());
                    placing.setOnCopy(draft, id, definition, template, placement(body), start);
                    NestedVirtualization.setOnNew(draft, id, template.requiredDriver(), body.nestedVirtualization());
                    guests.setOnNew(draft, id, definition, template.guest().inherited(), guest);
                    draft.change(Change.create("vm", id, definition.name()));
                    Audit.allowed(draft, call, "vms.create", id);
                },
                changes::read);
    }

    private static VmPlacementSettings placement(Body body) {
        return new VmPlacementSettings(body.policy(), Boolean.TRUE.equals(body.preemptible()), body.nodeId(), null);
    }

    /** Null or an empty name removes the policy. */
    private boolean place(Draft draft, Call call, Vm vm, Update body) {
        VmPlacementSettings old = vm.placement();
        String policy = call.bodyObject().has("policy") ? body.policy() : old.policy();
        return placing.set(
                draft,
                vm.id(),
                old,
                new VmPlacementSettings(
                        "".equals(policy) ? null : policy,
                        Objects.requireNonNullElse(body.preemptible(), old.preemptible()),
                        old.nodeId(),
                        old.preemptedBy()));
    }

    private static VmDefinition fromTemplate(Vm template, Body body) {
        VmDefinition source = template.definition();
        Resources resources =
                body.resources() == null ? source.resources() : body.resources().or(source.resources());
        List<String> command = Objects.requireNonNullElse(body.command(), source.command());
        Map<String, String> labels = Objects.requireNonNullElse(body.labels(), source.labels());
        Checks checks = new Checks()
                .that(
                        resources.diskBytes() >= source.resources().diskBytes(),
                        "/resources/disk_bytes",
                        "must be at least the template's, " + source.resources().diskBytes());
        check(checks, resources, command, labels);
        VmImage image = body.sshKeys() == null ? source.image() : source.image().withSshKeys(body.sshKeys());
        checkKeys(checks, image.sshKeys(), image.firmware());
        checks.done();
        return new VmDefinition(
                Objects.requireNonNull(body.name()),
                image,
                command,
                source.driver(),
                resources,
                labels,
                Boolean.TRUE.equals(body.isProtected()),
                template.id(),
                false);
    }

    private static void checkKeys(Checks checks, List<String> keys, @Nullable String firmware) {
        checks.that(
                        keys.isEmpty() || firmware != null,
                        "/ssh_keys",
                        "require firmware: only disk images accept SSH keys")
                .that(
                        VmImage.areSshKeys(keys),
                        "/ssh_keys",
                        "must be at most " + VmImage.MAX_KEYS + " public keys in OpenSSH format");
    }

    private static void check(Checks checks, Resources resources, List<String> command, Map<String, String> labels) {
        check(checks, resources, command);
        NodeLabels.check(checks, "/labels", labels);
    }

    private static void check(Checks checks, Resources resources, List<String> command) {
        checks.between("/resources/cpu_millis", resources.cpuMillis(), 50, 256_000)
                .between("/resources/memory_bytes", resources.memoryBytes(), VmDefinition.MIN_MEMORY, 16L << 40)
                .between("/resources/disk_bytes", resources.diskBytes(), VmDefinition.MIN_DISK, VmDefinition.MAX_DISK)
                .that(
                        resources.memoryBytes() % (1L << 20) == 0 && resources.diskBytes() % (1L << 20) == 0,
                        "/resources",
                        "must be whole MiB")
                .that(
                        command.size() <= MAX_WORDS
                                && command.stream().allMatch(word -> word.indexOf('\0') < 0)
                                && command.stream().mapToInt(String::length).sum() <= MAX_COMMAND,
                        "/command",
                        "must have at most " + MAX_WORDS + " words and " + MAX_COMMAND + " characters, without NUL");
    }

    private Reply update(Call call) {
        Update body = call.body(Update.class);
        GuestSettings.Wanted guest = guests.read(call, body.userData(), body.iso());
        return changes.update(
                call, body.name(), vm -> new VmCommand.Update(wanted(vm.definition(), body)), (draft, vm) -> {
                    boolean placed = place(draft, call, vm, body);
                    boolean nested = NestedVirtualization.change(draft, vm, body.nestedVirtualization());
                    boolean guestChanged = guests.change(draft, vm, guest);
                    return protect(draft, vm.id(), vm, body.backup(), body.ha()) || placed || nested || guestChanged;
                });
    }

    /**
     * Applies the backup schedule and the high availability of a request. Returns whether either changed.
     *
     * @param old null for a new VM
     */
    private boolean protect(
            Draft draft, String id, @Nullable Vm old, @Nullable BackupScheduleRequest backup, @Nullable HaRequest ha) {
        Fencing oldFencing = old == null ? null : old.haFencing();
        Fencing fencing = ha == null ? oldFencing : ha.appliedTo(oldFencing);
        BackupSchedule oldSchedule = old == null ? null : old.backupSchedule();
        BackupSchedule base = fencing != null && oldSchedule == null ? HaRequest.DEFAULT_BACKUPS : oldSchedule;
        BackupSchedule schedule = backup == null ? base : backup.appliedTo(base);
        new Checks()
                .that(
                        fencing == null || schedule != null,
                        "/backup/every_seconds",
                        "cannot be 0: a highly available VM restarts from its backups; to turn both off, add --ha off")
                .done();
        boolean rescheduled = vms.scheduleBackups(draft, id, oldSchedule, schedule);
        return vms.setHa(draft, id, oldFencing, fencing) || rescheduled;
    }

    private static VmEvent.Updated wanted(VmDefinition old, Update body) {
        Resources resources =
                body.resources() == null ? old.resources() : body.resources().or(old.resources());
        List<String> command = Objects.requireNonNullElse(body.command(), old.command());
        String name = Objects.requireNonNullElse(body.name(), old.name());
        Checks checks = new Checks().name("/name", name);
        Map<String, String> labels = VmChanges.labels(old.labels(), body.labels(), checks);
        check(checks, resources, command);
        checks.done();
        return new VmEvent.Updated(
                name, command, resources, labels, Objects.requireNonNullElse(body.isProtected(), old.isProtected()));
    }

    private Reply start(Call call) {
        return changes.change(call, vm -> new VmCommand.Start(), (draft, vm, after) -> {
            placing.checkStart(draft, vm);
            draft.change(Change.update("vm", vm.id(), vm.name(), "starts"));
            draft.started("vm", vm.id());
        });
    }

    private Reply stop(Call call) {
        Integer grace =
                call.bodyBytes().length == 0 ? null : call.body(Stop.class).graceSeconds();
        if (grace != null) {
            new Checks().between("/grace_seconds", (long) grace, 1, MAX_GRACE).done();
        }
        return act(call, new VmCommand.Stop(grace), "stops");
    }

    private Reply act(Call call, VmCommand command, String summary) {
        return changes.change(call, vm -> command, (draft, vm, after) -> {
            draft.change(Change.update("vm", vm.id(), vm.name(), summary));
            draft.started("vm", vm.id());
        });
    }
}
