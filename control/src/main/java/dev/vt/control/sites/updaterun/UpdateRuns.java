package dev.vt.control.sites.updaterun;

import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The facade for update runs. Thread-safe. */
public final class UpdateRuns extends ResourceQueries<UpdateRun> {
    static final Duration RETENTION = Duration.ofDays(365);

    private final SiteEnvs envs;

    public UpdateRuns(StateReader state, SiteEnvs envs) {
        super(state, UpdateRun.TYPE);
        this.envs = envs;
    }

    /** Returns the unfinished runs of all orgs, oldest first. */
    List<UpdateRun> unfinished() {
        return select("finished_at IS NULL");
    }

    Optional<UpdateRun> unfinished(String orgId) {
        return select("finished_at IS NULL AND org_id = ?", orgId).stream().findFirst();
    }

    List<UpdateRun> latestOfEachOrg() {
        return select("id IN (SELECT max(id) FROM site_update_runs GROUP BY org_id)");
    }

    List<UpdateRun> expiredAt(Instant now) {
        return select("finished_at < ?", now.minus(RETENTION));
    }

    /** Returns an outcome for each site of the run, in its order. */
    List<SiteOutcome> outcomes(UpdateRun run) {
        Map<String, SiteOutcome> stored = state
                .read(handle -> handle.select("SELECT outcome FROM site_update_outcomes WHERE run_id = ?", run.id())
                        .map((row, _) -> JsonColumns.read(row, "outcome", SiteOutcome.class))
                        .list())
                .stream()
                .collect(Collectors.toMap(SiteOutcome::siteEnvId, Function.identity()));
        return run.plan().siteEnvIds().stream()
                .map(id -> stored.getOrDefault(id, SiteOutcome.of(id, SiteOutcome.Status.WAITING, null, null)))
                .toList();
    }

    /** Returns the outcomes with the names of their sites. */
    List<RunReport.Entry> entries(UpdateRun run) {
        Map<String, String> names =
                envs.productionOf(run.orgId()).stream().collect(Collectors.toMap(SiteEnv::id, SiteEnv::siteName));
        Function<String, String> deleted = id ->
                envs.find(new OrgScope(run.orgId()), id).map(SiteEnv::siteName).orElse(id);
        return outcomes(run).stream()
                .map(outcome -> new RunReport.Entry(names.computeIfAbsent(outcome.siteEnvId(), deleted), outcome))
                .toList();
    }

    /** Starts a run in an org that has no unfinished one, and returns its id. */
    String create(Draft draft, String orgId, UpdateRun.Plan plan) {
        if (plan.siteEnvIds().size() > UpdateRun.MAX_SITES) {
            draft.refuse(
                    Problem.of(ErrorCode.INVALID_ARGUMENT, "a run can update at most " + UpdateRun.MAX_SITES + " sites")
                            .withHint("name the sites, or exclude some"));
        }
        AggregateKey key = UpdateRun.TYPE.key(draft.newId(UpdateRun.TYPE.idPrefix()));
        draft.race(new Precondition.Claim("site_update_run", orgId, key))
                .append(UpdateRunEvent.CODEC.encode(key, Owner.org(orgId), new UpdateRunEvent.Created(plan)));
        return key.id();
    }

    /** Appends events on the condition that the run is still as it was read. */
    void append(Draft draft, UpdateRun run, List<UpdateRunEvent> events) {
        draft.expect(run.key(), run.row().resourceVersion());
        events.forEach(event -> draft.append(UpdateRunEvent.CODEC.encode(run.key(), run.owner(), event)));
    }
}
