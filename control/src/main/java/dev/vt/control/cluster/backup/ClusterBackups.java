package dev.vt.control.cluster.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.resource.StateReader;
import java.util.List;
import java.util.Optional;

/** Queries the {@code cluster_backups} view. Thread-safe. */
public final class ClusterBackups {
    private final StateReader state;

    public ClusterBackups(StateReader state) {
        this.state = state;
    }

    Optional<ClusterBackup> find(String id) {
        return state.read(handle -> handle.createQuery("SELECT * FROM cluster_backups WHERE id = :id")
                .bind("id", id)
                .map((row, context) -> ClusterBackup.of(row))
                .findOne());
    }

    Optional<ObjectNode> json(String id) {
        return find(id).map(ClusterBackup::json);
    }

    /** Returns the backups with this status, oldest first. */
    List<ClusterBackup> in(ClusterBackup.Status status) {
        return state.read(
                handle -> handle.createQuery("SELECT * FROM cluster_backups WHERE status = :status ORDER BY id")
                        .bind("status", status.wire())
                        .map((row, context) -> ClusterBackup.of(row))
                        .list());
    }

    Optional<ClusterBackup> newestEnded() {
        return state.read(handle -> handle.createQuery(
                        "SELECT * FROM cluster_backups WHERE status <> 'requested' ORDER BY id DESC LIMIT 1")
                .map((row, context) -> ClusterBackup.of(row))
                .findOne());
    }
}
