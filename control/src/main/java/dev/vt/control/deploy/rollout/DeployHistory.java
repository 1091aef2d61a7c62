package dev.vt.control.deploy.rollout;

import dev.vt.control.apps.release.Release;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What has run in an environment, and so may run there again without an approval. Pure.
 *
 * @param succeeded its successful deploys, newest first
 * @param limited the ids of the deploys that were approved only for the process types that they name
 */
record DeployHistory(String envName, List<Deploy> succeeded, Set<String> limited) {
    /** Whether all that the plan does was part of successful deploys of its release. */
    boolean covers(Release release, DeployPlan plan) {
        return ranCompletely(release)
                || (ran(release, plan.sets())
                        && plan.removes().isEmpty()
                        && plan.routes().isEmpty()
                        && plan.volumes().isEmpty());
    }

    /** Whether one deploy applied all of the release, including its routes and removals. */
    boolean ranCompletely(Release release) {
        Set<String> all = release.manifest().effective(envName).processes().keySet();
        return deploysOf(release)
                .anyMatch(deploy -> !limited.contains(deploy.id())
                        && !repeatsLimited(deploy)
                        && deploy.processTypes().containsAll(all));
    }

    boolean ran(Release release, Collection<String> processes) {
        return processes.stream()
                .allMatch(process -> deploysOf(release)
                        .anyMatch(deploy -> deploy.processTypes().contains(process)));
    }

    /** Returns the other releases that have run, the most recent first. */
    Stream<String> releaseIdsBesides(String releaseId) {
        return succeeded.stream().map(Deploy::releaseId).distinct().filter(id -> !id.equals(releaseId));
    }

    private Stream<Deploy> deploysOf(Release release) {
        return succeeded.stream().filter(deploy -> deploy.releaseId().equals(release.id()));
    }

    /** A rollback that limited approvals made possible proves no more than they do. */
    private boolean repeatsLimited(Deploy deploy) {
        return deploy.kind().equals("rollback")
                && succeeded.stream()
                        .anyMatch(other -> limited.contains(other.id())
                                && other.releaseId().equals(deploy.releaseId()));
    }
}
