package dev.vt.control.sites.backup;

import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.StateReader;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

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

    Optional<SiteBackup> newestWith(String envId, BackupScope part) {
        return select(
                        "id = (SELECT id FROM site_backups WHERE site_env_id = ? AND scope IN ('full', ?) AND status = 'completed' ORDER BY taken_at DESC LIMIT 1)",
                        envId,
                        JsonColumns.text(part))
                .stream()
                .findFirst();
    }

    /** Returns, by environment, its last few backups, its last few scheduled ones and its last completed one, newest first. */
    Map<String, List<SiteBackup>> recent(List<String> envIds) {
        return select("""
                        id = ANY(ARRAY(SELECT recent.id FROM unnest(string_to_array(?, ',')) AS env, LATERAL (
                          (SELECT id FROM site_backups WHERE site_env_id = env AND deleted_at IS NULL ORDER BY id DESC LIMIT 5)
                          UNION (SELECT id FROM site_backups WHERE site_env_id = env AND reason = 'scheduled' ORDER BY id DESC LIMIT 10)
                          UNION (SELECT max(id) FROM site_backups WHERE site_env_id = env AND status = 'completed')) AS recent))""", String.join(",", envIds)).reversed().stream()
                .collect(Collectors.groupingBy(SiteBackup::siteEnvId));
    }

    List<SiteBackup> unfinished() {
        return select("status IN ('pending', 'running')");
    }

    /** Returns the backups that have ended and are not deleted, of each environment that may have an expired one. */
    List<SiteBackup> ofEnvsToClean(Instant now, Set<String> envsWithCount) {
        return select("""
                deleted_at IS NULL AND retain_until IS NOT NULL AND (site_env_id = ANY(string_to_array(?, ',')) OR site_env_id IN (
                  SELECT site_env_id FROM site_backups WHERE deleted_at IS NULL AND (retain_until <= ? OR status = 'expired')))""", String.join(",", envsWithCount), now);
    }

    List<SiteBackup> ofSite(String siteId) {
        return select("site_id = ? AND deleted_at IS NULL", siteId);
    }

    /** Returns the last backup with a result of each environment, if it failed. */
    List<SiteBackup> lastIfFailed() {
        return select(
                "status = 'failed' AND id IN (SELECT max(id) FROM site_backups WHERE status IN ('completed', 'failed') GROUP BY site_env_id)");
    }

    List<SiteBackup> completed() {
        return select("status = 'completed' AND deleted_at IS NULL");
    }
}
