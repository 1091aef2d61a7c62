package dev.vt.control.sites.uptime;

import static java.util.Objects.requireNonNull;

import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.lifecycle.EnvListener;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.Json;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The facade for uptime checks. Thread-safe. */
public final class Uptimes extends ResourceQueries<UptimeCheck> implements EnvListener {
    /**
     * The latest results of an org.
     *
     * @param sites by environment
     * @param verifiedAddresses by host, the address at which vt has signed in to it
     */
    record Results(Map<String, Observation> sites, Map<String, String> verifiedAddresses) {
        Observation of(SiteEnv env) {
            return sites.getOrDefault(env.id(), Observation.NONE);
        }
    }

    private static final String KIND = "site_uptime";
    private static final Duration RESULT_RETENTION = Duration.ofDays(7);
    private static final int MAX_LISTED_OUTAGES = 100;

    private final SiteEnvs envs;
    private final Clock clock;

    public Uptimes(StateReader state, SiteEnvs envs, Clock clock) {
        super(state, UptimeCheck.TYPE);
        this.envs = envs;
        this.clock = clock;
    }

    /** Returns the uptime of the sites of all orgs. */
    public List<SiteUptime> all() {
        return of(envs.production());
    }

    List<SiteUptime> of(List<SiteEnv> production) {
        Map<String, Results> results = new HashMap<>();
        production.forEach(env -> results.computeIfAbsent(env.orgId(), this::results));
        // Read last: a result must not be shown without the outage that was recorded with it.
        Map<String, UptimeCheck> checks = checks();
        Instant now = clock.instant();
        return production.stream()
                .map(env -> SiteUptime.of(
                        env,
                        checks.get(env.id()),
                        requireNonNull(results.get(env.orgId())).of(env),
                        now))
                .toList();
    }

    /** By environment. */
    Map<String, UptimeCheck> checks() {
        return select("deleted_at IS NULL").stream()
                .collect(Collectors.toMap(UptimeCheck::siteEnvId, Function.identity()));
    }

    Optional<UptimeCheck> check(SiteEnv env) {
        return select("site_env_id = ? AND deleted_at IS NULL", env.id()).stream()
                .findFirst();
    }

    Results results(String orgId) {
        return state.side(KIND, orgId)
                .map(record -> RecordJson.read(Json.parse(record.content()), Results.class))
                .orElseGet(() -> new Results(Map.of(), Map.of()));
    }

    void put(Draft draft, String orgId, Results results) {
        draft.side(new SideOperation.Put(
                KIND, orgId, Json.bytes(RecordJson.write(results)), draft.now().plus(RESULT_RETENTION)));
    }

    /** Returns the latest outages of an org, or of one of its sites, newest first. */
    List<Outage> outages(List<SiteEnv> production, @Nullable String site) {
        return state.read(handle -> handle.createQuery("""
                        SELECT * FROM site_outages
                        WHERE check_id IN (SELECT id FROM site_uptime_checks WHERE site_env_id = ANY(:envs)) AND site = coalesce(:site, site)
                        ORDER BY started_at DESC, id LIMIT :limit""")
                .bindArray(
                        "envs",
                        String.class,
                        production.stream().map(SiteEnv::id).toList())
                .bind("site", site)
                .bind("limit", MAX_LISTED_OUTAGES)
                .map((row, _) -> Outage.of(row))
                .list());
    }

    /**
     * Appends events to the check of an environment, and creates it if necessary.
     *
     * @param stored the check as it was read; null if there was none
     */
    void append(Draft draft, SiteEnv env, @Nullable UptimeCheck stored, List<UptimeEvent> events) {
        AggregateKey key =
                stored == null ? UptimeCheck.TYPE.key(draft.newId(UptimeCheck.TYPE.idPrefix())) : stored.key();
        if (stored == null) {
            draft.require(new Precondition.Alive(env.key()))
                    .race(new Precondition.Claim("site_uptime", env.id(), key))
                    .append(UptimeEvent.CODEC.encode(key, env.owner(), new UptimeEvent.Created(env.id())));
        } else {
            draft.expect(key, stored.row().resourceVersion());
        }
        events.forEach(event -> draft.append(UptimeEvent.CODEC.encode(key, env.owner(), event)));
    }

    @Override
    public void deleted(Draft draft, SiteEnv env) {
        check(env)
                .ifPresent(stored -> append(
                        draft.require(new Precondition.ReleaseAll(stored.key())),
                        env,
                        stored,
                        List.of(new UptimeEvent.Deleted())));
    }
}
