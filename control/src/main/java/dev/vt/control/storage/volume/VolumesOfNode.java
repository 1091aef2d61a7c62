package dev.vt.control.storage.volume;

import dev.vt.control.fleet.node.NodeWorkloads;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.util.List;

/** Lists the volumes of a node that is being deleted, and marks them lost. Thread-safe. */
public final class VolumesOfNode implements NodeWorkloads {
    /** With up to two events per volume, this leaves space in the batch for the other events of the deletion. */
    private static final int MAX_VOLUMES = 50;

    private final Volumes volumes;
    private final StateReader state;

    public VolumesOfNode(Volumes volumes, StateReader state) {
        this.volumes = volumes;
        this.state = state;
    }

    @Override
    public List<String> on(Draft draft, String nodeId) {
        // A concurrent volume creation changes its pool's row.
        volumes.candidates().stream()
                .filter(node -> node.nodeId().equals(nodeId))
                .flatMap(node -> node.pools().stream())
                .forEach(pool -> draft.require(
                        new Precondition.Row("pool_usage", nodeId + "/" + pool.name(), pool.lastEventId())));
        return notLost(nodeId);
    }

    /** Omits volumes that are already marked lost. */
    private List<String> notLost(String nodeId) {
        return state.read(handle -> handle.createQuery("""
                        SELECT id FROM volumes WHERE home_node_id = :node AND status <> 'deleted'
                          AND reason_code IS DISTINCT FROM :lost
                        ORDER BY id LIMIT :limit""")
                .bind("node", nodeId)
                .bind("lost", VolumeDecider.NODE_DELETED)
                .bind("limit", MAX_VOLUMES + 1)
                .mapTo(String.class)
                .list());
    }

    @Override
    public void lose(Draft draft, String nodeId) {
        if (notLost(nodeId).size() > MAX_VOLUMES) {
            draft.refuse(Problem.of(ErrorCode.IN_USE, "the node has more than " + MAX_VOLUMES + " volumes")
                    .withHint("vt nodes restore " + nodeId));
            return;
        }
        loseSome(draft, nodeId);
    }

    @Override
    public void loseSome(Draft draft, String nodeId) {
        notLost(nodeId)
                .forEach(id -> volumes.find(id).ifPresent(volume -> {
                    draft.expect(volume.key(), volume.row().resourceVersion());
                    draft.decided(
                            VolumeDecider.decide(volume.state(), new VolumeCommand.Lose(), VolumeDecider.Facts.NONE),
                            event -> VolumeEvent.CODEC.encode(volume.key(), volume.owner(), event));
                }));
    }
}
