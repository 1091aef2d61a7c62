package dev.vt.control.storage.volumebackup;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.storage.volume.Volume;
import dev.vt.control.storage.volume.VolumeProtection;
import dev.vt.control.storage.volume.Volumes;
import dev.vt.kernel.Problem;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** HTTP endpoints for backups and restores. */
final class BackupHandlers {
    record Empty() {}

    /**
     * The body of a restore request.
     *
     * @param targetNodeId null to choose the node as for a new volume
     */
    record RestoreBody(
            @Nullable String backupId,
            @Nullable String newVolumeName,
            @Nullable String targetNodeId) {}

    private static final String ORG = "/v1/orgs/{org_id}";
    private static final String OF_VOLUME = ORG + "/volumes/{volume_id}/backups";
    private static final String BACKUP = ORG + "/backups/{backup_id}";
    private static final String RESTORES = ORG + "/restores";

    private final Mutations mutations;
    private final StateReader state;
    private final Volumes volumes;
    private final VolumeJobs jobs;

    BackupHandlers(Mutations mutations, StateReader state, Volumes volumes, VolumeJobs jobs) {
        this.mutations = mutations;
        this.state = state;
        this.volumes = volumes;
        this.jobs = jobs;
    }

    List<Endpoint> endpoints() {
        Access read = Access.org("volumes:read");
        Access write = Access.org("volumes:write");
        return List.of(
                Endpoint.list("backups.list", OF_VOLUME, read, Set.of("status"), this::list),
                Endpoint.post("backups.create", OF_VOLUME, write, this::create),
                Endpoint.get("backups.get", BACKUP, read, this::get),
                Endpoint.post("backups.verify", BACKUP + "/verify", write, this::verify),
                Endpoint.list("restores.list", RESTORES, read, Set.of("status"), this::restores),
                Endpoint.post("restores.create", RESTORES, write, this::restore).audited(),
                Endpoint.get("restores.get", RESTORES + "/{restore_id}", read, this::getRestore));
    }

    private Reply list(Call call) {
        Volume volume = volume(call);
        return state.read(handle -> ListQuery.of("backups")
                .in(call.org())
                .equal("volume_id", volume.id())
                .filter(call, "status")
                .live()
                .page(call, handle, (row, context) -> Backup.of(row).json()));
    }

    private Reply get(Call call) {
        Backup backup = backup(call, call.pathParameter("backup_id"));
        if (backup.row().deleted()) {
            throw Refusals.deleted();
        }
        return Reply.resource(backup.json());
    }

    private Reply create(Call call) {
        call.body(Empty.class);
        return mutations.run(
                call,
                draft -> {
                    Volume volume = volume(call);
                    String id = draft.newId("bak");
                    draft.id("volume", volume.id())
                            .id("backup", id)
                            .resource(id)
                            .started("backup", id);
                    if (jobs.start(draft, volume, id, JobEvent.BackupCreated.API)) {
                        draft.change(Change.create("backup", id, volume.name()));
                    }
                },
                id -> jobs.backup(id).map(Backup::json));
    }

    private Reply restores(Call call) {
        return state.read(handle -> ListQuery.of("restores")
                .in(call.org())
                .filter(call, "status")
                .page(call, handle, (row, context) -> Restore.of(row).json()));
    }

    private Reply getRestore(Call call) {
        return Reply.resource(jobs.restore(call.pathParameter("restore_id"))
                .filter(found -> call.org().orgId().equals(found.row().orgId()))
                .orElseThrow(Refusals::notFound)
                .json());
    }

    private Reply restore(Call call) {
        RestoreBody body = call.body(RestoreBody.class);
        Checks checks = new Checks().id("/backup_id", body.backupId(), "bak");
        if (body.newVolumeName() != null) {
            checks.name("/new_volume_name", body.newVolumeName());
        }
        if (body.targetNodeId() != null) {
            checks.id("/target_node_id", body.targetNodeId(), "node");
        }
        checks.done();
        return mutations.run(
                call,
                draft -> {
                    Backup backup = backup(call, Objects.requireNonNull(body.backupId()));
                    // Any environment could attach the copy of a volume that belongs to the org.
                    new VolumeProtection(state)
                            .requireAdmin(call, backup.created().volumeId(), "restoring a backup");
                    String id = draft.newId("rst");
                    String name = Optional.ofNullable(body.newVolumeName())
                            .orElse("restored-" + backup.volumeName().replaceFirst("^(.{1,50}).*$", "$1") + "-"
                                    + id.substring(id.length() - 4));
                    restore(draft, call, backup, id, name, body.targetNodeId());
                },
                id -> jobs.restore(id).map(Restore::json));
    }

    /** Starts a restore drill on request. */
    private Reply verify(Call call) {
        call.body(Empty.class);
        return mutations.run(
                call,
                draft -> {
                    Backup backup = backup(call, call.pathParameter("backup_id"));
                    String id = draft.newId("rst");
                    restore(draft, call, backup, id, Restore.drillName(id), null);
                },
                id -> jobs.restore(id).map(Restore::json));
    }

    private Backup backup(Call call, String id) {
        return jobs.backup(id)
                .filter(found -> call.org().orgId().equals(found.row().orgId()))
                .orElseThrow(Refusals::notFound);
    }

    private void restore(Draft draft, Call call, Backup backup, String id, String name, @Nullable String targetNodeId) {
        Optional<Problem> unusable = jobs.unusable(backup);
        if (unusable.isPresent()) {
            draft.refuse(unusable.get());
            return;
        }
        Optional<Volumes.CreatedVolume> created = jobs.restore(draft, backup, id, name, targetNodeId);
        if (created.isEmpty()) {
            return;
        }
        draft.id("backup", backup.id())
                .id("volume", created.get().volumeId())
                .id("restore", id)
                .resource(id)
                .started("restore", id);
        draft.change(Change.create("volume", created.get().volumeId(), name));
        Audit.allowed(draft, call, "restores.create", id);
    }

    private Volume volume(Call call) {
        return volumes.find(call.org(), call.pathParameter("volume_id")).orElseThrow(Refusals::notFound);
    }
}
