package dev.vt.control.storage.volumebackup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.storage.volume.Volume;
import dev.vt.control.storage.volume.VolumeProtection;
import dev.vt.control.storage.volume.Volumes;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** HTTP endpoints for volume snapshots. */
final class SnapshotHandlers {
    record Body(@Nullable String note, @Nullable Boolean kept) {}

    private static final String PATH = "/v1/orgs/{org_id}/volumes/{volume_id}/snapshots";
    private static final String ITEM = "/v1/orgs/{org_id}/snapshots/{snapshot_id}";

    private final Mutations mutations;
    private final StateReader state;
    private final Volumes volumes;
    private final VolumeJobs jobs;
    private final VolumeProtection protection;

    SnapshotHandlers(Mutations mutations, StateReader state, Volumes volumes, VolumeJobs jobs) {
        this.mutations = mutations;
        this.state = state;
        this.volumes = volumes;
        this.jobs = jobs;
        this.protection = new VolumeProtection(state);
    }

    List<Endpoint> endpoints() {
        Access read = Access.org("volumes:read");
        Access write = Access.org("volumes:write");
        return List.of(
                Endpoint.list("snapshots.list", PATH, read, java.util.Set.of(), this::list),
                Endpoint.post("snapshots.create", PATH, write, this::create),
                Endpoint.get("snapshots.get", ITEM, read, this::get),
                Endpoint.delete("snapshots.delete", ITEM, write, this::delete));
    }

    private Reply list(Call call) {
        Volume volume = volume(call);
        return state.read(handle -> ListQuery.of("snapshots")
                .in(call.org())
                .equal("volume_id", volume.id())
                .live()
                .page(call, handle, (row, context) -> json(Snapshot.of(row))));
    }

    private Reply get(Call call) {
        Snapshot snapshot = find(call);
        if (snapshot.row().deleted()) {
            throw Refusals.deleted();
        }
        return Reply.resource(json(snapshot));
    }

    private Reply create(Call call) {
        Body body = call.body(Body.class);
        new Checks().text("/note", body.note(), 256).done();
        return mutations.run(
                call,
                draft -> {
                    Volume volume = volume(call);
                    String id = draft.newId("snap");
                    draft.id("volume", volume.id())
                            .id("snapshot", id)
                            .resource(id)
                            .started("snapshot", id);
                    JobEvent.SnapshotCreated wanted = new JobEvent.SnapshotCreated(
                            volume.id(),
                            volume.definition().homeNodeId(),
                            JobEvent.SnapshotCreated.USER,
                            Objects.requireNonNullElse(body.kept(), false),
                            body.note());
                    if (jobs.start(draft, volume, id, wanted)) {
                        draft.change(Change.create("snapshot", id, volume.name()));
                    }
                },
                id -> jobs.snapshot(id).map(this::json));
    }

    private Reply delete(Call call) {
        return mutations.run(
                call,
                draft -> {
                    Snapshot snapshot = find(call);
                    protection.requireAdmin(call, snapshot.created().volumeId(), "deleting a snapshot");
                    draft.target(snapshot.key(), snapshot.row().resourceVersion())
                            .id("snapshot", snapshot.id())
                            .resource(snapshot.id());
                    boolean deleted = draft.decided(
                            JobDecider.deleteSnapshot(
                                    snapshot.row().deleted(),
                                    snapshot.status().status(),
                                    jobs.reading(snapshot.id()).map(Backup::id).orElse(null)),
                            event -> VolumeJobs.event(snapshot.key(), snapshot.owner(), event, null));
                    if (deleted) {
                        draft.change(Change.delete("snapshot", snapshot.id(), snapshot.id()));
                    }
                },
                id -> Optional.empty());
    }

    private ObjectNode json(Snapshot snapshot) {
        return snapshot.json(jobs.settings().storage().snapshotLife());
    }

    private Volume volume(Call call) {
        return volumes.find(call.org(), call.pathParameter("volume_id")).orElseThrow(Refusals::notFound);
    }

    private Snapshot find(Call call) {
        return jobs.snapshot(call.pathParameter("snapshot_id"))
                .filter(found -> call.org().orgId().equals(found.row().orgId()))
                .orElseThrow(Refusals::notFound);
    }
}
