package dev.vt.scheduler.view;

import dev.vt.kernel.SharedVolumes;
import java.util.List;
import java.util.Optional;

/**
 * The server of an environment's shared volumes.
 *
 * @param nodeId the node of the volumes
 * @param ready whether an instance serves all of them and is not about to be replaced
 */
public record VolumeServer(String nodeId, List<String> volumeIds, boolean ready) {
    public static final String WAITING = "starts when " + SharedVolumes.SERVER + " is ready";

    public static Optional<VolumeServer> of(Snapshot snapshot, String envId) {
        GroupView group =
                snapshot.group(new GroupKey(envId, SharedVolumes.SERVER)).orElse(null);
        GroupSpec spec = group == null ? null : group.spec();
        if (group == null || spec == null || !spec.inPlace()) {
            return Optional.empty();
        }
        boolean ready = group.wanted() > 0
                && group.instances().stream()
                        .anyMatch(instance -> instance.desired() == DesiredState.RUNNING
                                && instance.status() == InstanceStatus.READY
                                && instance.specHash().equals(spec.hash()));
        return snapshot.volume(spec.volumeIds().getFirst())
                .map(volume -> new VolumeServer(volume.homeNodeId(), spec.volumeIds(), ready));
    }
}
