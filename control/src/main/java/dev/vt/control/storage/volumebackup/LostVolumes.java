package dev.vt.control.storage.volumebackup;

import dev.vt.control.fleet.node.NodeData;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.storage.volume.Volume;
import dev.vt.control.storage.volume.VolumeReplacement;
import dev.vt.control.storage.volume.Volumes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Restores the volumes of a lost node in place. Thread-safe.
 *
 * @param managed whether a volume is restored by its owner instead
 */
public record LostVolumes(
        StateReader state, Volumes volumes, VolumeReplacement replacement, VolumeJobs jobs, Predicate<Volume> managed)
        implements NodeData {
    @Override
    public Kind kind() {
        return Kind.VOLUME;
    }

    @Override
    public Map<String, String> on(String nodeId) {
        return state.read(handle -> Volumes.onNode(handle, nodeId, Integer.MAX_VALUE)).stream()
                .filter(managed.negate())
                .collect(Collectors.toMap(Volume::id, Volume::name));
    }

    @Override
    public Condition condition(String id) {
        return volumes.find(id)
                .filter(volume -> !volume.row().deleted())
                .map(volume -> volume.isLost()
                        ? new Condition(State.LOST, volume.detail())
                        : volume.made() ? Condition.PRESENT : new Condition(State.RESTORING, volume.detail()))
                .orElse(Condition.DELETED);
    }

    @Override
    public Optional<Instant> restore(Draft draft, String id) {
        Volume volume = volumes.find(id).orElseThrow();
        List<Backup> backups = state.read(handle -> handle.select(
                        "SELECT * FROM backups WHERE volume_id = ? AND deleted_at IS NULL ORDER BY created_at DESC, id DESC",
                        id)
                .map((row, _) -> Backup.of(row))
                .list());
        // A backup that was running on the lost node would block the next one until its deadline.
        backups.stream()
                .filter(backup -> !backup.status().status().ended())
                .forEach(backup -> jobs.report(draft, backup, JobEvent.StatusChanged.failed("node_offline", null)));
        // A volume that was moved or restored recently may have only the backup from which it came.
        Optional<Backup> newest = Stream.concat(backups.stream(), origin(volume).stream())
                .filter(backup -> jobs.unusable(backup).isEmpty())
                .findFirst();
        newest.ifPresent(backup -> start(draft, volume, backup));
        return newest.map(backup -> backup.row().createdAt());
    }

    private Optional<Backup> origin(Volume volume) {
        return Optional.ofNullable(volume.definition().restoreId())
                .flatMap(jobs::restore)
                .flatMap(restore -> jobs.backup(restore.created().backupId()));
    }

    private void start(Draft draft, Volume volume, Backup backup) {
        String restoreId = draft.newId("rst");
        replacement
                .rehome(draft, volume, restoreId)
                .ifPresent(nodeId -> draft.expect(Restore.key(restoreId), 0)
                        .expect(backup.key(), backup.row().resourceVersion())
                        .append(VolumeJobs.event(
                                Restore.key(restoreId),
                                volume.owner(),
                                new JobEvent.RestoreCreated(
                                        backup.id(), volume.id(), volume.id(), volume.name(), nodeId),
                                restoreId)));
    }
}
