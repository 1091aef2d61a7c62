package dev.vt.control.deploy.rollout;

import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.env.NameHistory;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.kernel.ProblemException;
import dev.vt.manifest.Manifest;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** The facade for deploys: queries, and status changes by the deploy controller. Thread-safe. */
public final class Deploys {
    private static final DeployDecider.Facts NO_FACTS =
            new DeployDecider.Facts("", DeployDecider.Gate.OPEN, false, false, false);

    private final StateReader state;

    public Deploys(StateReader state) {
        this.state = state;
    }

    public Optional<Deploy> find(OrgScope org, String id) {
        return state.read(handle -> handle.createQuery("SELECT * FROM deploys WHERE org_id = :org AND id = :id")
                .bind("org", org.orgId())
                .bind("id", id)
                .map((row, context) -> Deploy.of(row))
                .findOne());
    }

    /** Finds a deploy of any org; not for requests from users. */
    Optional<Deploy> find(String id) {
        return state.read(handle -> handle.createQuery("SELECT * FROM deploys WHERE id = :id")
                .bind("id", id)
                .map((row, context) -> Deploy.of(row))
                .findOne());
    }

    /** @throws ProblemException {@code not_found} if the org has none with this id */
    public Deploy require(OrgScope org, String id) {
        return find(org, id).orElseThrow(Refusals::notFound);
    }

    /** Returns the queued and rolling deploys of all environments, oldest first. */
    public List<Deploy> open() {
        return state.read(
                handle -> handle.createQuery("SELECT * FROM deploys WHERE status IN ('queued', 'rolling') ORDER BY id")
                        .map((row, context) -> Deploy.of(row))
                        .list());
    }

    List<Deploy> open(String envId) {
        return state.read(handle -> handle.createQuery(
                        "SELECT * FROM deploys WHERE env_id = :env AND status IN ('queued', 'rolling') ORDER BY id")
                .bind("env", envId)
                .map((row, context) -> Deploy.of(row))
                .list());
    }

    List<Deploy> newestOfEachEnv() {
        return state.read(handle -> handle.createQuery(
                        "SELECT * FROM deploys WHERE id IN (SELECT max(id) FROM deploys GROUP BY env_id) ORDER BY id")
                .map((row, context) -> Deploy.of(row))
                .list());
    }

    /** Returns, by environment id, when the latest deploy of each of these environments was created. */
    public static Map<String, Instant> latestTimes(Handle handle, Set<String> envIds) {
        return handle.createQuery(
                        "SELECT env_id, max(created_at) AS at FROM deploys WHERE env_id = ANY(:envs) GROUP BY env_id")
                .bindArray("envs", String.class, envIds)
                .map((row, context) -> Map.entry(row.getString("env_id"), AggregateRow.instant(row, "at")))
                .collectToMap(Map.Entry::getKey, Map.Entry::getValue);
    }

    /** Returns the successful deploys of an environment, newest first. */
    List<Deploy> succeeded(String envId) {
        return state.read(handle -> handle.select(
                        "SELECT * FROM deploys WHERE env_id = ? AND status = 'succeeded' ORDER BY id DESC", envId)
                .map((row, _) -> Deploy.of(row))
                .list());
    }

    public Optional<Deploy> newest(String envId) {
        return state.read(
                handle -> handle.createQuery("SELECT * FROM deploys WHERE env_id = :env ORDER BY id DESC LIMIT 1")
                        .bind("env", envId)
                        .map((row, context) -> Deploy.of(row))
                        .findOne());
    }

    /**
     * Returns the deploys that failed after they were applied, are not rollbacks, and are the newest of their
     * environment.
     */
    List<Deploy> newestFailed() {
        return state.read(handle ->
                handle.createQuery("""
                        SELECT * FROM deploys d WHERE status = 'failed' AND kind = 'deploy' AND applied
                          AND NOT EXISTS (SELECT 1 FROM deploys n WHERE n.env_id = d.env_id AND n.id > d.id)
                        ORDER BY id""").map((row, context) -> Deploy.of(row)).list());
    }

    /** Returns the releases of open deploys, and the last {@code count} that each existing environment deployed successfully. */
    public static Set<String> recentReleaseIds(Handle handle, int count) {
        List<String> envIds = handle.createQuery("SELECT DISTINCT env_id FROM deploys")
                .mapTo(String.class)
                .list();
        return handle.createQuery("""
                        SELECT release_id FROM deploys WHERE status IN ('queued', 'rolling')
                        UNION
                        SELECT release_id FROM (
                          SELECT release_id, row_number() OVER (PARTITION BY env_id ORDER BY max(id) DESC) AS place
                          FROM deploys WHERE status = 'succeeded' AND env_id <> ALL(:deleted)
                          GROUP BY env_id, release_id) AS ranked
                        WHERE place <= :count""")
                .bindArray("deleted", String.class, Envs.deletedAmong(handle, envIds))
                .bind("count", count)
                .mapTo(String.class)
                .set();
    }

    /** Returns the environment with the name that it had when the deploy was created, which selects the deploy's overrides. */
    Env namedAsIn(Deploy deploy, Env env) {
        return state.read(handle -> NameHistory.asOf(handle, env, deploy.row().createdAt()));
    }

    /** Returns the environment with the name that selected the overrides when the release was last deployed there successfully. */
    Env namedAsForRelease(String releaseId, Env env) {
        return state.read(handle -> handle.select("""
                        SELECT * FROM deploys WHERE env_id = ? AND release_id = ? AND kind = 'deploy' AND status = 'succeeded'
                        ORDER BY id DESC LIMIT 1""", env.id(), releaseId)
                        .map((row, context) -> Deploy.of(row))
                        .findOne())
                .map(deploy -> namedAsIn(deploy, env))
                .orElse(env);
    }

    /** Warns if the manifest has overrides for a former name of the environment, and none for the current one. */
    List<String> renameWarnings(Env env, Manifest manifest) {
        List<String> overridden = manifest.environments();
        if (overridden.isEmpty() || overridden.contains(env.name())) {
            return List.of();
        }
        return state.read(handle -> NameHistory.names(handle, env.id())).stream()
                .skip(1)
                .filter(overridden::contains)
                .limit(1)
                .map(former ->
                        "the overrides for this environment's former name no longer apply; to keep them, rename [environments."
                                + former + "] to [environments." + env.name() + "] in vt.toml")
                .toList();
    }

    /** Finds the latest successful deploy of another release, which is the default target of a rollback. */
    public Optional<Deploy> lastGoodBesides(String envId, String releaseId) {
        return state.read(handle -> handle.createQuery("""
                        SELECT * FROM deploys WHERE env_id = :env AND status = 'succeeded' AND release_id <> :release
                        ORDER BY id DESC LIMIT 1""")
                .bind("env", envId)
                .bind("release", releaseId)
                .map((row, context) -> Deploy.of(row))
                .findOne());
    }

    /**
     * Adds a status change to the draft, unless the deploy already has that status.
     *
     * @param reasonCode for example {@code progress_timeout}
     * @param message an explanation for users
     */
    public void changeStatus(
            Draft draft, Deploy deploy, DeployStatus status, @Nullable String reasonCode, @Nullable String message) {
        boolean changed = draft.decided(
                DeployDecider.decide(
                        deploy.state(), new DeployCommand.ChangeStatus(status, reasonCode, null, message), NO_FACTS),
                event -> DeployEvent.CODEC
                        .encode(deploy.key(), deploy.owner(), event)
                        .correlatedWith(deploy.id()));
        if (changed) {
            draft.expect(deploy.key(), deploy.row().resourceVersion());
        }
    }
}
