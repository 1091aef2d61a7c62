package dev.vt.control.server;

import dev.vt.control.apps.app.Apps;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.project.Projects;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.Resource;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.ResourceType;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.auth.ResourceDirectory;
import dev.vt.control.sites.backup.SiteBackup;
import dev.vt.control.sites.domain.SiteDomain;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.release.SiteRelease;
import dev.vt.control.sites.site.Sites;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Implements the directory that authorization uses with the views of apps and sites. Thread-safe. */
final class TenantResources implements ResourceDirectory {
    private final StateReader state;

    TenantResources(StateReader state) {
        this.state = state;
    }

    @Override
    public Optional<String> siteOf(String orgId, String id) {
        return switch (prefix(id)) {
            case "site" -> Optional.of(id);
            case "senv" -> find(SiteEnv.TYPE, orgId, id).map(SiteEnv::siteId);
            case "sbak" -> find(SiteBackup.TYPE, orgId, id).map(SiteBackup::siteId);
            case "srel" -> find(SiteRelease.TYPE, orgId, id).map(SiteRelease::siteId);
            case "sdom" -> find(SiteDomain.TYPE, orgId, id).flatMap(domain -> siteOf(orgId, domain.siteEnvId()));
            case "job" -> find(Job.TYPE, orgId, id).map(job -> job.on().siteId());
            default -> Optional.empty();
        };
    }

    @Override
    public Optional<String> path(String orgId, String id) {
        if (id.equals(orgId)) {
            return Optional.of("org");
        }
        return grantable(orgId, id)
                .filter(resource -> !resource.row().deleted())
                .map(resource -> Stream.of(
                                resource.row().projectId(), resource.row().appId(), id)
                        .filter(Objects::nonNull)
                        .distinct()
                        .map(each -> each.equals(id)
                                ? resource.name()
                                : grantable(orgId, each).orElseThrow().name())
                        .collect(Collectors.joining("/", resource.key().type() + "/", "")));
    }

    private Optional<? extends Resource> grantable(String orgId, String id) {
        OrgScope org = new OrgScope(orgId);
        return switch (prefix(id)) {
            case "prj" -> new Projects(state).find(org, id);
            case "app" -> new Apps(state).find(org, id);
            case "env" -> new Envs(state).find(org, id);
            case "site" -> new Sites(state).find(org, id);
            default -> Optional.empty();
        };
    }

    private <R extends Resource> Optional<R> find(ResourceType<R> type, String orgId, String id) {
        return new ResourceQueries<>(state, type).find(new OrgScope(orgId), id);
    }

    private static String prefix(String id) {
        return id.substring(0, Math.max(0, id.indexOf('_')));
    }
}
