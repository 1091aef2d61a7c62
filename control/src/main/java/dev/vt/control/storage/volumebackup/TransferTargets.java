package dev.vt.control.storage.volumebackup;

import dev.vt.control.apps.env.Env;
import dev.vt.control.compute.exec.ExecTarget;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.storage.volume.VolumeProtection;
import dev.vt.control.storage.volume.Volumes;
import dev.vt.eventlog.Owner;
import java.util.Objects;
import java.util.Optional;

/** Describes snapshots as the targets of download sessions, and volumes as those of uploads. Thread-safe. */
public final class TransferTargets {
    private final StateReader state;
    private final VolumeProtection protection;

    public TransferTargets(StateReader state) {
        this.state = state;
        this.protection = new VolumeProtection(state);
    }

    /** If an environment protects the volume, it is the target's owner, so that its rules apply to the session. */
    public Optional<ExecTarget> find(String id) {
        return id.startsWith("vol_") ? volume(id) : snapshot(id);
    }

    private Optional<ExecTarget> volume(String id) {
        return state.read(handle -> Volumes.findLive(handle, id))
                .map(volume -> new ExecTarget(
                        id,
                        owner(volume.owner(), id),
                        volume.definition().homeNodeId(),
                        volume.made() && volume.attachment() == null,
                        volume.made() ? "attached" : "not ready"));
    }

    private Optional<ExecTarget> snapshot(String snapshotId) {
        return state.read(handle -> handle.createQuery("SELECT * FROM snapshots WHERE id = :id AND deleted_at IS NULL")
                        .bind("id", snapshotId)
                        .map((row, context) -> Snapshot.of(row))
                        .findOne())
                .map(snapshot -> new ExecTarget(
                        snapshot.id(),
                        owner(snapshot.owner(), snapshot.created().volumeId()),
                        snapshot.created().sourceNodeId(),
                        snapshot.status().status() == JobState.SUCCEEDED,
                        snapshot.status().status().word()));
    }

    private Owner owner(Owner own, String volumeId) {
        OrgScope org = new OrgScope(Objects.requireNonNull(own.orgId()));
        return protection.envs(org, volumeId).stream()
                .filter(Env::guarded)
                .findFirst()
                .map(Env::owner)
                .orElse(own);
    }
}
