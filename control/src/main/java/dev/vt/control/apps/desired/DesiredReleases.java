package dev.vt.control.apps.desired;

import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.env.NameHistory;
import dev.vt.control.apps.release.Release;
import dev.vt.control.apps.release.Releases;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.manifest.EffectiveManifest;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/** The facade for the desired releases of environments. Thread-safe. */
public final class DesiredReleases {
    private static final int SELECTIVE_LEVEL = 6;

    private final StateReader state;
    private final Releases releases;

    public DesiredReleases(StateReader state, Releases releases) {
        this.state = state;
        this.releases = releases;
    }

    /** Whether all servers know the events with which deploys and secrets restart only the processes that they affect. */
    public boolean restartsSelectively() {
        return new Clusters(state)
                .current()
                .filter(cluster -> cluster.featureLevel() >= SELECTIVE_LEVEL)
                .isPresent();
    }

    /** Returns the desired releases ordered by process type, including those of removed process types. */
    public List<DesiredRelease> of(String envId) {
        return state.read(handle -> handle.createQuery(
                        "SELECT * FROM env_desired_releases WHERE env_id = :env ORDER BY process_type")
                .bind("env", envId)
                .map((row, context) -> DesiredRelease.of(row))
                .list());
    }

    /** Returns a number for each deployed environment, by id, that changes whenever one of its desired releases does. */
    public Map<String, Long> revisions() {
        return state.read(handle -> {
            Map<String, Long> revisions = new HashMap<>();
            handle.createQuery(
                            "SELECT env_id, max(last_event_id) AS revision FROM env_desired_releases GROUP BY env_id")
                    .map((row, context) -> Map.entry(row.getString("env_id"), row.getLong("revision")))
                    .forEach(entry -> revisions.put(entry.getKey(), entry.getValue()));
            Envs.deletedAmong(handle, revisions.keySet()).forEach(revisions::remove);
            return revisions;
        });
    }

    /** Returns the names of the deployed process types. */
    public List<String> processTypes(String envId) {
        return of(envId).stream()
                .filter(desired -> desired.releaseId() != null)
                .map(DesiredRelease::processType)
                .toList();
    }

    /** Returns the deployed processes of the environment, by process type. */
    public SortedMap<String, DesiredProcess> processes(Env env) {
        OrgScope org = new OrgScope(Objects.requireNonNull(env.row().orgId()));
        Map<String, Release> known = new HashMap<>();
        Map<String, EffectiveManifest> manifests = new HashMap<>();
        SortedMap<String, DesiredProcess> out = new TreeMap<>();
        for (DesiredRelease desired : of(env.id())) {
            String id = desired.releaseId();
            if (id != null) {
                Release release = known.computeIfAbsent(id, wanted -> releases.require(org, wanted));
                manifests
                        .computeIfAbsent(
                                id + desired.effectiveHash(), _ -> effective(env, release, desired.effectiveHash()))
                        .process(desired.processType())
                        .ifPresent(spec -> out.put(desired.processType(), new DesiredProcess(desired, release, spec)));
            }
        }
        return out;
    }

    /** Returns a release's manifest with the overrides that a deploy planned, even if the environment has another name now. */
    public EffectiveManifest effective(Env env, Release release, String effectiveHash) {
        EffectiveManifest current = release.manifest().effective(env.name());
        return release.manifest().environments().isEmpty() || current.hash().equals(effectiveHash)
                ? current
                : state.read(handle -> overridesName(handle, env.id(), release.id(), effectiveHash))
                        .map(release.manifest()::effective)
                        .orElse(current);
    }

    /** Returns the newest name of a renamed environment that gives the release this effective hash. If empty, the current name applies. */
    public static Optional<String> overridesName(Handle handle, String envId, String releaseId, String effectiveHash) {
        List<String> names = NameHistory.names(handle, envId);
        return names.size() < 2
                ? Optional.empty()
                : Releases.find(handle, releaseId)
                        .flatMap(release -> names.stream()
                                .filter(name -> release.manifest()
                                        .effective(name)
                                        .hash()
                                        .equals(effectiveHash))
                                .findFirst());
    }

    public Optional<DesiredProcess> process(Env env, String processType) {
        return Optional.ofNullable(processes(env).get(processType));
    }

    /** Returns the releases that existing environments are set to run, even with no replicas. */
    public static Set<String> releaseIds(Handle handle) {
        List<String> envIds = handle.createQuery("SELECT DISTINCT env_id FROM env_desired_releases")
                .mapTo(String.class)
                .list();
        return handle.createQuery(
                        "SELECT release_id FROM env_desired_releases WHERE release_id IS NOT NULL AND env_id <> ALL(:deleted)")
                .bindArray("deleted", String.class, Envs.deletedAmong(handle, envIds))
                .mapTo(String.class)
                .set();
    }

    /** Returns when each desired release of these environments was set, by {@code <env id>/<process type>}. */
    public static Map<String, Instant> setAt(Handle handle, Collection<String> envIds) {
        return handle.createQuery(
                        "SELECT env_id, process_type, updated_at FROM env_desired_releases WHERE env_id = ANY(:envs)")
                .bindArray("envs", String.class, envIds)
                .map((row, context) -> Map.entry(
                        row.getString("env_id") + "/" + row.getString("process_type"),
                        AggregateRow.instant(row, "updated_at")))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
