package dev.vt.control.storage.volume;

import dev.vt.control.apps.desired.DesiredProcess;
import dev.vt.control.apps.desired.DesiredReleases;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.env.Protection;
import dev.vt.control.apps.scale.Scales;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Patch;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.ResourceReader;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.storage.volume.HomeNodePlanner.Choice;
import dev.vt.control.storage.volume.HomeNodePlanner.Wanted;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.RegionName;
import dev.vt.manifest.ProcessSpec;
import dev.vt.manifest.Sizes;
import dev.vt.scheduler.view.LabelTerm;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** HTTP endpoints for volumes. */
final class VolumeHandlers {
    /**
     * The body of a create request.
     *
     * @param mountPath with {@code process_type}, attaches the volume immediately and places it on the node of the
     *     process's other volumes
     */
    record Body(
            @Nullable String name,
            @Nullable Long sizeBytes,
            @Nullable Boolean backupEnabled,
            @Nullable String region,
            @Nullable String pool,
            @Nullable String envId,
            @Nullable String processType,
            @Nullable String mountPath,
            @Nullable Boolean readOnly) {}

    /**
     * The body of an adopt request.
     *
     * @param pool null for a pool with the same name as before
     */
    record Place(@Nullable String nodeId, @Nullable String pool) {}

    record Size(@Nullable Long sizeBytes) {}

    private static final String PATH = "/v1/orgs/{org_id}/volumes";
    private static final String ITEM = PATH + "/{volume_id}";

    private final Mutations mutations;
    private final StateReader state;
    private final Envs envs;
    private final Volumes volumes;
    private final DesiredReleases desired;
    private final Scales scales;
    private final VolumeProtection protection;

    VolumeHandlers(
            Mutations mutations,
            StateReader state,
            Envs envs,
            Volumes volumes,
            DesiredReleases desired,
            Scales scales) {
        this.mutations = mutations;
        this.state = state;
        this.envs = envs;
        this.volumes = volumes;
        this.desired = desired;
        this.scales = scales;
        this.protection = new VolumeProtection(state);
    }

    List<Endpoint> endpoints() {
        Access read = Access.org("volumes:read");
        Access write = Access.org("volumes:write");
        return List.of(
                Endpoint.list("volumes.list", PATH, read, Set.of("name", "env_id", "include_deleted"), this::list),
                Endpoint.post("volumes.create", PATH, write, this::create),
                Endpoint.get("volumes.get", ITEM, read, this::get),
                Endpoint.patch("volumes.update", ITEM, write, this::update),
                Endpoint.delete("volumes.delete", ITEM, write, this::delete)
                        .audited()
                        .withParameters(Set.of("with_backups")),
                Endpoint.post("volumes.resize", ITEM + "/resize", write, this::resize),
                Endpoint.post("volumes.adopt", ITEM + "/adopt", write, this::adopt),
                Endpoint.post("volumes.undelete", ITEM + "/undelete", write, this::undelete));
    }

    private Reply list(Call call) {
        return state.read(handle -> ListQuery.of("volumes")
                .in(call.org())
                .filter(call, "name")
                .filter(call, "env_id")
                .live(call)
                .page(call, handle, (row, context) -> volumes.json(handle, Volumes.of(handle, row))));
    }

    /** Also returns a deleted volume until its data is freed, so that it can be undeleted. */
    private Reply get(Call call) {
        Volume volume = find(call);
        if (volume.state() instanceof VolumeState.Gone) {
            throw Refusals.deleted();
        }
        return Reply.resource(volumes.json(volume));
    }

    private Reply create(Call call) {
        Body body = call.body(Body.class);
        Checks checks = new Checks()
                .name("/name", body.name())
                .required("/size_bytes", body.sizeBytes())
                .that(
                        (body.processType() == null) == (body.mountPath() == null),
                        "/mount_path",
                        "must be given together with process_type")
                .that(body.processType() == null || body.envId() != null, "/env_id", "is required to attach the volume")
                .that(body.region() == null || RegionName.isValid(body.region()), "/region", RegionName.RULE)
                .that(
                        body.region() == null || body.processType() == null,
                        "/region",
                        "cannot be given with process_type; the process decides the region")
                .that(body.processType() != null || body.readOnly() == null, "/read_only", "requires process_type");
        checks.done();
        return mutations.run(
                call,
                draft -> {
                    Optional<Env> env = Optional.ofNullable(body.envId()).map(id -> envs.require(call.org(), id));
                    env.ifPresent(found -> Protection.requireAdmin(call, found, "creating a volume"));
                    String id = draft.newId("vol");
                    env.ifPresent(found -> draft.require(
                                    new Precondition.Alive(found.key()),
                                    ErrorCode.NOT_FOUND,
                                    "the environment was deleted")
                            .id("env", found.id()));
                    draft.id("volume", id).resource(id).created();
                    VolumeWriter writer =
                            new VolumeWriter(volumes, draft, call.org().orgId(), null);
                    writer.place(wanted(env, body)).ifPresent(home -> create(draft, writer, env, id, body, home));
                    writer.finish();
                },
                reader(call));
    }

    private void create(Draft draft, VolumeWriter writer, Optional<Env> env, String id, Body body, Choice.Home home) {
        VolumeDefinition definition = new VolumeDefinition(
                Objects.requireNonNull(body.name()),
                Objects.requireNonNull(body.sizeBytes()),
                VolumeDefinition.FILESYSTEM,
                VolumeWriter.fsUuid(id),
                home.pool().name(),
                Objects.requireNonNullElse(body.backupEnabled(), true),
                home.nodeId(),
                null,
                VolumeDefinition.API,
                null);
        Owner owner = env.map(Env::owner).orElseGet(() -> Owner.org(writer.orgId()));
        if (!writer.create(id, owner, definition)) {
            return;
        }
        String summary = volumes.backupWarning()
                .filter(_ -> definition.backupEnabled())
                .map(warning -> "created; warning: " + warning)
                .orElse("created");
        draft.change(new Change("create", "volume", id, definition.name(), summary, false));
        String processType = body.processType();
        if (processType != null && env.isPresent()) {
            AttachmentDefinition attachment = new AttachmentDefinition(
                    id,
                    processType,
                    Objects.requireNonNull(body.mountPath()),
                    Objects.requireNonNullElse(body.readOnly(), false),
                    VolumeDefinition.API,
                    null);
            AttachmentChanges.attach(
                    draft,
                    writer,
                    env.get(),
                    attachment,
                    Volume.fresh(id, owner, definition, draft.now()),
                    facts(env.get(), processType));
        }
    }

    private Wanted wanted(Optional<Env> env, Body body) {
        long size = Objects.requireNonNull(body.sizeBytes());
        String processType = body.processType();
        if (env.isEmpty() || processType == null) {
            return Wanted.anywhere(size)
                    .inPool(body.pool())
                    .within(body.region() == null ? volumes.regions().byDefault() : Set.of(body.region()));
        }
        String home = colocated(env.get(), processType).stream()
                .map(AttachmentDecider.Neighbour::homeNodeId)
                .findFirst()
                .orElse(null);
        return wanted(env.get(), processType, size, home).inPool(body.pool());
    }

    /** Returns the volumes that must be on the node of a process: its own, and those that shared volumes tie to it. */
    List<AttachmentDecider.Neighbour> colocated(Env env, String processType) {
        List<String> tied = desired.processes(env).values().stream()
                .map(DesiredProcess::spec)
                .filter(spec -> spec.sharesVolumes() || spec.servesVolumes())
                .map(ProcessSpec::name)
                .toList();
        List<Attachment> attachments = volumes.attachments(env.id());
        return (tied.contains(processType) ? tied : List.of(processType))
                .stream()
                        .flatMap(process -> volumes.neighbours(attachments, process).stream())
                        .toList();
    }

    /** Returns the requirements for a node on which the process can run. */
    Wanted wanted(Env env, String processType, long size, @Nullable String nodeId) {
        return desired.process(env, processType)
                .map(process -> new Wanted(
                                size,
                                nodeId,
                                process.release()
                                        .images()
                                        .of(processType)
                                        .image()
                                        .architectures(),
                                process.spec().resources().memoryBytes(),
                                process.spec().placement().require().stream()
                                        .map(LabelTerm::parse)
                                        .toList())
                        .within(volumes.regions().of(env.id(), process.spec())))
                .orElse(new Wanted(size, nodeId, List.of(), 0, List.of()));
    }

    /** Returns the facts about a process that attaching a volume depends on. */
    AttachmentChanges.ProcessFacts facts(Env env, String processType) {
        Optional<DesiredProcess> process = desired.process(env, processType);
        int replicas = process.map(found -> scales.of(env.id())
                        .getOrDefault(processType, found.spec().scaling().min()))
                .orElse(0);
        return new AttachmentChanges.ProcessFacts(
                process.isPresent(), replicas, volumes.neighbours(volumes.attachments(env.id()), processType));
    }

    private Reply update(Call call) {
        Patch patch = call.patch("name", "backup_enabled");
        return mutations.run(
                call,
                draft -> {
                    Volume volume = find(call);
                    String name = patch.requiredText("name", volume.name());
                    boolean backup =
                            patch.flag("backup_enabled", volume.definition().backupEnabled());
                    if (!name.equals(volume.name())) {
                        new Checks().name("/name", name).done();
                        protection.requireAdmin(call, volume.id(), "renaming a volume");
                    }
                    if (!backup && volume.definition().backupEnabled()) {
                        protection.requireAdmin(call, volume.id(), "disabling backups");
                    }
                    target(draft, volume);
                    VolumeWriter writer =
                            new VolumeWriter(volumes, draft, call.org().orgId(), null);
                    if (writer.update(volume, name, backup)) {
                        draft.change(Change.update("volume", volume.id(), name, "updated"));
                    }
                    writer.finish();
                },
                reader(call));
    }

    private Reply resize(Call call) {
        Size body = call.body(Size.class);
        new Checks().required("/size_bytes", body.sizeBytes()).done();
        long size = Objects.requireNonNull(body.sizeBytes());
        return mutations.run(
                call,
                draft -> {
                    Volume volume = find(call);
                    protection.requireAdmin(call, volume.id(), "growing a volume");
                    target(draft, volume);
                    VolumeWriter writer =
                            new VolumeWriter(volumes, draft, call.org().orgId(), null);
                    if (writer.grow(volume, size)) {
                        draft.change(Change.update(
                                "volume",
                                volume.id(),
                                volume.name(),
                                Sizes.text(volume.definition().sizeBytes()) + " -> " + Sizes.text(size)));
                    }
                    writer.finish();
                },
                reader(call));
    }

    /** Rehomes a volume whose disk was moved to another node. That node's agent verifies that it is the right disk. */
    private Reply adopt(Call call) {
        Place body = call.body(Place.class);
        new Checks()
                .id("/node_id", body.nodeId(), "node")
                .text("/pool", body.pool(), 64)
                .done();
        String nodeId = Objects.requireNonNull(body.nodeId());
        return mutations.run(
                call,
                draft -> {
                    Volume volume = find(call);
                    protection.requireAdmin(call, volume.id(), "adopting a volume");
                    target(draft, volume);
                    String pool = Objects.requireNonNullElse(
                            body.pool(), volume.definition().pool());
                    if (!volumes.hasPool(nodeId, pool)) {
                        draft.refuse(Problem.of(
                                        ErrorCode.NODE_NOT_ELIGIBLE,
                                        "node " + nodeId + " is not active and online, or has no pool " + pool)
                                .withHint("vt nodes describe " + nodeId));
                        return;
                    }
                    VolumeWriter writer =
                            new VolumeWriter(volumes, draft, call.org().orgId(), null);
                    if (writer.adopt(volume, nodeId, pool)) {
                        draft.change(Change.update("volume", volume.id(), volume.name(), "now on " + nodeId));
                        Audit.allowed(draft, call, "volumes.adopt", volume.id());
                    }
                    writer.finish();
                },
                reader(call));
    }

    private Reply delete(Call call) {
        boolean immediately = call.flag("with_backups");
        return mutations.run(
                call,
                draft -> {
                    Volume volume = find(call);
                    protection.requireAdmin(call, volume.id(), "deleting a volume");
                    target(draft, volume);
                    VolumeWriter writer =
                            new VolumeWriter(volumes, draft, call.org().orgId(), null);
                    if (writer.delete(volume, immediately)) {
                        String hold = immediately
                                ? "deleted immediately"
                                : "deleted; held for "
                                        + volumes.settings().undeleteWithin().toHours() + " hours";
                        draft.change(new Change("delete", "volume", volume.id(), volume.name(), hold, true));
                        Audit.allowed(draft, call, "volumes.delete", volume.id());
                    }
                    writer.finish();
                },
                id -> Optional.empty());
    }

    private Reply undelete(Call call) {
        return mutations.run(
                call,
                draft -> {
                    Volume volume = find(call);
                    protection.requireAdmin(call, volume.id(), "undeleting a volume");
                    target(draft, volume);
                    VolumeWriter writer =
                            new VolumeWriter(volumes, draft, call.org().orgId(), null);
                    if (writer.undelete(volume)) {
                        draft.change(Change.update("volume", volume.id(), volume.name(), "undeleted"));
                    }
                    writer.finish();
                },
                reader(call));
    }

    private static void target(Draft draft, Volume volume) {
        draft.target(volume.key(), volume.row().resourceVersion())
                .id("volume", volume.id())
                .resource(volume.id());
    }

    private Volume find(Call call) {
        return volumes.find(call.org(), call.pathParameter("volume_id")).orElseThrow(Refusals::notFound);
    }

    private ResourceReader reader(Call call) {
        return id -> volumes.find(call.org(), id).map(volumes::json);
    }
}
