package dev.vt.control.sites.backup;

import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.StateReader;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reads the view of backups. Thread-safe. */
final class BackupQueries extends ResourceQueries<SiteBackup> {
    BackupQueries(StateReader state) {
        super(state, SiteBackup.TYPE);
    }

    SiteBackup get(String id) {
        return select("id = ?", id).getFirst();
    }

    Optional<SiteBackup> ofJob(String jobId, String envId) {
        return select("site_env_id = ? AND job_id = ?", envId, jobId).stream().findFirst();
    }

    Optional<SiteBackup> newestFull(String envId) {
        return select(
                        "id = (SELECT id FROM site_backups WHERE site_env_id = ? AND scope = 'full' AND status = 'completed' ORDER BY taken_at DESC LIMIT 1)",
                        envId)
                .stream()
                .findFirst();
    }

    Optional<SiteBackup> newestScheduled(String envId) {
        return select("id = (SELECT max(id) FROM site_backups WHERE site_env_id = ? AND reason = 'scheduled')", envId)
                .stream()
                .findFirst();
    }

    List<SiteBackup> unfinished() {
        return select("status IN ('pending', 'running')");
    }

    List<SiteBackup> pastRetention(Instant now) {
        return select("retain_until <= ? AND deleted_at IS NULL", now);
    }

    List<SiteBackup> ofSite(String siteId) {
        return select("site_id = ? AND deleted_at IS NULL", siteId);
    }

    /** Returns the last backup with a result of each environment, if it failed. */
    List<SiteBackup> lastIfFailed() {
        return select(
                "status = 'failed' AND id IN (SELECT max(id) FROM site_backups WHERE status IN ('completed', 'failed') GROUP BY site_env_id)");
    }
}
