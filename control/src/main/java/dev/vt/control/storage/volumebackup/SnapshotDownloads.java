package dev.vt.control.storage.volumebackup;

import dev.vt.control.apps.env.Env;
import dev.vt.control.compute.exec.ExecTarget;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.storage.volume.VolumeProtection;
import dev.vt.eventlog.Owner;
import java.util.Objects;
import java.util.Optional;

/** Describes snapshots as the targets of download sessions. Thread-safe. */
public final class SnapshotDownloads {
    private final StateReader state;
    private final VolumeProtection protection;

    public SnapshotDownloads(StateReader state) {
        this.state = state;
        this.protection = new VolumeProtection(state);
    }

    /** If an environment protects the volume, it is the target's owner, so that its rules apply to the session. */
    public Optional<ExecTarget> find(String snapshotId) {
        return state.read(handle -> handle.createQuery("SELECT * FROM snapshots WHERE id = :id AND deleted_at IS NULL")
                        .bind("id", snapshotId)
                        .map((row, context) -> Snapshot.of(row))
                        .findOne())
                .map(snapshot -> new ExecTarget(
                        snapshot.id(),
                        owner(snapshot),
                        snapshot.created().sourceNodeId(),
                        snapshot.status().status() == JobState.SUCCEEDED,
                        snapshot.status().status().word()));
    }

    private Owner owner(Snapshot snapshot) {
        OrgScope org = new OrgScope(Objects.requireNonNull(snapshot.owner().orgId()));
        return protection.envs(org, snapshot.created().volumeId()).stream()
                .filter(Env::guarded)
                .findFirst()
                .map(Env::owner)
                .orElse(snapshot.owner());
    }
}
