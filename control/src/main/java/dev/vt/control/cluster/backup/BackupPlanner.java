package dev.vt.control.cluster.backup;

import java.util.List;

/** Selects the backups to prune. Pure. */
final class BackupPlanner {
    private BackupPlanner() {}

    /**
     * Returns one server's backups that exceed the retention count, oldest first.
     *
     * @param succeeded the successful backups of all servers, oldest first
     * @param keep at least one
     */
    static List<ClusterBackup> toPrune(List<ClusterBackup> succeeded, String serverId, int keep) {
        List<ClusterBackup> own = succeeded.stream()
                .filter(backup -> serverId.equals(backup.serverId()))
                .toList();
        return own.subList(0, Math.max(0, own.size() - keep));
    }
}
