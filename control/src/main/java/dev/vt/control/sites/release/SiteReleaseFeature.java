package dev.vt.control.sites.release;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.lifecycle.EnvListener;
import dev.vt.control.sites.remote.HostResult;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Serves the releases of site environments, and records the release of each new or refreshed environment. */
public final class SiteReleaseFeature extends ResourceFeature<SiteRelease, SiteReleaseEvent> implements EnvListener {
    private static final Access READ = Access.org("sites:read");

    private final SiteEnvs envs;
    private final SiteReleases releases;

    public SiteReleaseFeature(ServerContext context, SiteEnvs envs, SiteReleases releases) {
        super(context, SiteRelease.TYPE, SiteReleaseEvent.CODEC, new SiteReleaseProjection());
        this.envs = envs;
        this.releases = releases;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                list(
                        "List the releases of a site environment",
                        SiteEnvs.PATH + "/releases",
                        READ,
                        call -> all().withSite("site_id")
                                .equal("site_env_id", envs.require(call).id()),
                        "kind"),
                get("Get a site release", "/v1/orgs/{org_id}/site-releases/{site_release_id}", READ));
    }

    @Override
    public void filled(Draft draft, Job job, SiteEnv env, String releaseId, HostResult result) {
        record Retained(@Nullable List<String> retainedReleaseIds) {}
        List<String> retained = result.as(Retained.class).retainedReleaseIds();
        if (retained != null) {
            releases.recordPruned(draft, job, retained);
        }
        String backupId = job.params()
                .path(job.type().equals("site_recover") ? "files_backup_id" : "backup_id")
                .textValue();
        switch (job.type()) {
            case String _
            when backupId != null ->
                releases.recordInstalled(
                        draft, job, releaseId, ReleaseKind.RESTORE, ReleaseSource.of("backup " + backupId));
            case "site_import" ->
                releases.recordInstalled(
                        draft,
                        job,
                        releaseId,
                        ReleaseKind.IMPORT,
                        ReleaseSource.of(job.params().at("/files/0/name").asText()));
            default ->
                releases.recordInstalled(
                        draft, job, releaseId, ReleaseKind.INITIAL, ReleaseSource.of(origin(job, result)));
        }
    }

    private String origin(Job job, HostResult result) {
        String sourceId = job.on().sourceEnvId();
        return sourceId == null
                ? ("WordPress " + result.json().path("wordpress_version").asText()).strip()
                : "copy of " + envs.get(sourceId).label();
    }
}
