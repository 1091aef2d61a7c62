package dev.vt.control.storage.volume;

import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.env.Protection;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.TokenBinding;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.ResourceReader;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** HTTP endpoints for volume attachments. */
final class AttachmentHandlers {
    record Body(
            @Nullable String volumeId,
            @Nullable String processType,
            @Nullable String mountPath,
            @Nullable Boolean readOnly) {}

    record Replacement(@Nullable String volumeId) {}

    private static final String PATH = "/v1/orgs/{org_id}/envs/{env_id}/attachments";
    private static final String ITEM = "/v1/orgs/{org_id}/attachments/{attachment_id}";

    private final Mutations mutations;
    private final StateReader state;
    private final Envs envs;
    private final Volumes volumes;
    private final AttachmentChanges changes;

    AttachmentHandlers(Mutations mutations, StateReader state, Envs envs, Volumes volumes, AttachmentChanges changes) {
        this.mutations = mutations;
        this.state = state;
        this.envs = envs;
        this.volumes = volumes;
        this.changes = changes;
    }

    List<Endpoint> endpoints() {
        Access read = Access.org("volumes:read");
        Access write = Access.org("volumes:write");
        return List.of(
                Endpoint.list("attachments.list", PATH, read, Set.of("process_type", "volume_id"), this::list),
                Endpoint.post("attachments.create", PATH, write, this::create),
                Endpoint.get("attachments.get", ITEM, read, this::get),
                Endpoint.delete("attachments.delete", ITEM, write, this::delete).withParameters(Set.of("drain")),
                Endpoint.post("attachments.replace", ITEM + "/replace", write, this::replace));
    }

    private Reply list(Call call) {
        Env env = envs.require(call.org(), call.pathParameter("env_id"));
        return state.read(handle -> ListQuery.of("attachments")
                .in(call.org())
                .equal("env_id", env.id())
                .filter(call, "process_type")
                .filter(call, "volume_id")
                .live()
                .page(call, handle, (row, context) -> Attachment.of(row).json()));
    }

    private Reply get(Call call) {
        Attachment attachment = find(call);
        if (attachment.row().deleted()) {
            throw Refusals.deleted();
        }
        return Reply.resource(attachment.json());
    }

    private Reply create(Call call) {
        Body body = call.body(Body.class);
        new Checks()
                .id("/volume_id", body.volumeId(), "vol")
                .shortName("/process_type", body.processType())
                .required("/mount_path", body.mountPath())
                .text("/mount_path", body.mountPath(), 1024)
                .done();
        return mutations.run(
                call,
                draft -> {
                    Env env = envs.require(call.org(), call.pathParameter("env_id"));
                    Protection.requireAdmin(call, env, "attaching a volume");
                    Volume volume = visible(call, env, Objects.requireNonNull(body.volumeId()));
                    draft.require(new Precondition.Alive(env.key()), ErrorCode.NOT_FOUND, "the environment was deleted")
                            .id("env", env.id())
                            .id("volume", volume.id())
                            .created();
                    draft.expect(volume.key(), volume.row().resourceVersion());
                    VolumeWriter writer =
                            new VolumeWriter(volumes, draft, call.org().orgId(), null);
                    AttachmentDefinition wanted = new AttachmentDefinition(
                            volume.id(),
                            Objects.requireNonNull(body.processType()),
                            Objects.requireNonNull(body.mountPath()),
                            Objects.requireNonNullElse(body.readOnly(), false),
                            VolumeDefinition.API,
                            null);
                    AttachmentChanges.attach(
                                    draft, writer, env, wanted, volume, changes.facts(env, wanted.processType()))
                            .ifPresent(draft::resource);
                    writer.finish();
                },
                reader(call));
    }

    /**
     * A volume of another environment, or outside the token's binding, is reported as not found. One that was restored or undeleted after
     * its environment was deleted can be attached elsewhere.
     */
    private Volume visible(Call call, Env env, String volumeId) {
        OrgScope org = call.org();
        Volume volume = volumes.find(org, volumeId).orElseThrow(Refusals::notFound);
        TokenBinding binding = org.binding();
        Optional<Env> other = Optional.ofNullable(volume.row().envId())
                .filter(id -> !id.equals(env.id()))
                .flatMap(id -> envs.find(org, id));
        boolean here = other.isEmpty() || other.get().row().deleted();
        if (!here || (binding != null && binding.place(volume.owner()) != TokenBinding.Place.INSIDE)) {
            throw Refusals.notFound();
        }
        other.ifPresent(deleted -> Protection.requireAdmin(call, deleted, "attaching its volume"));
        return volume;
    }

    private Reply delete(Call call) {
        boolean drain = call.flag("drain");
        return mutations.run(
                call,
                draft -> {
                    Attachment attachment = find(call);
                    Env env = env(call, attachment);
                    Protection.requireAdmin(call, env, "detaching a volume");
                    target(draft, env, attachment);
                    VolumeWriter writer =
                            new VolumeWriter(volumes, draft, call.org().orgId(), null);
                    if (changes.detach(draft, writer, attachment, drain)) {
                        draft.change(new Change(
                                "delete",
                                "attachment",
                                attachment.id(),
                                attachment.definition().place(),
                                "detached",
                                true));
                    }
                    writer.finish();
                },
                id -> Optional.empty());
    }

    /** Detaches and attaches in one batch, and only while no instance uses the old volume. */
    private Reply replace(Call call) {
        Replacement body = call.body(Replacement.class);
        new Checks().id("/volume_id", body.volumeId(), "vol").done();
        return mutations.run(
                call,
                draft -> {
                    Attachment old = find(call);
                    if (old.row().deleted()) {
                        draft.refuse(Refusals.deletedProblem());
                        return;
                    }
                    Env env = env(call, old);
                    Protection.requireAdmin(call, env, "replacing a volume");
                    target(draft, env, old);
                    AttachmentDefinition was = old.definition();
                    Volume volume = visible(call, env, Objects.requireNonNull(body.volumeId()));
                    draft.id("volume", volume.id()).created();
                    if (volume.id().equals(was.volumeId())) {
                        return;
                    }
                    VolumeWriter writer =
                            new VolumeWriter(volumes, draft, call.org().orgId(), null);
                    changes.replace(draft, writer, env, old, volume).ifPresent(draft::resource);
                    writer.finish();
                },
                reader(call));
    }

    private Env env(Call call, Attachment attachment) {
        return envs.find(call.org(), Objects.requireNonNull(attachment.row().envId()))
                .orElseThrow(Refusals::notFound);
    }

    private static void target(Draft draft, Env env, Attachment attachment) {
        draft.target(attachment.key(), attachment.row().resourceVersion())
                .id("env", env.id())
                .id("attachment", attachment.id())
                .resource(attachment.id());
    }

    private Attachment find(Call call) {
        return volumes.attachment(call.org(), call.pathParameter("attachment_id"))
                .orElseThrow(Refusals::notFound);
    }

    private ResourceReader reader(Call call) {
        return id -> volumes.attachment(call.org(), id).map(Attachment::json);
    }
}
