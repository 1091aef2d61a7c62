package dev.vt.control.cluster.backup;

import java.util.List;

/** Which files give way to newer ones. Pure. */
final class BackupPlanner {
    private BackupPlanner() {}

    /**
     * Those of one server that are too many, oldest first.
     *
     * @param succeeded of all servers, oldest first
     * @param keep at least one
     */
    static List<ClusterBackup> tooMany(List<ClusterBackup> succeeded, String serverId, int keep) {
        List<ClusterBackup> own = succeeded.stream()
                .filter(backup -> serverId.equals(backup.serverId()))
                .toList();
        return own.subList(0, Math.max(0, own.size() - keep));
    }
}
