package dev.vt.control.sites.updaterun;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Serves the update schedule of an org. */
public final class UpdateScheduleFeature extends ResourceFeature<StoredUpdateSchedule, StoredUpdateSchedule.Event> {
    record SiteUpdateSchedule(
            @JsonUnwrapped UpdateSchedule schedule,
            @Nullable Instant nextRunAt) {}

    private static final String PATH = "/v1/orgs/{org_id}/site-update-schedule";

    private final ServerContext context;
    private final SiteEnvs envs;
    private final StoredUpdateSchedule.Queries schedules;
    private final ScheduleReconciler reconciler;

    public UpdateScheduleFeature(ServerContext context, UpdateRuns runs, SiteEnvs envs) {
        super(
                context,
                StoredUpdateSchedule.TYPE,
                StoredUpdateSchedule.Event.CODEC,
                new StoredUpdateSchedule.Projection());
        this.context = context;
        this.envs = envs;
        this.schedules = new StoredUpdateSchedule.Queries(state);
        this.reconciler = new ScheduleReconciler(context, schedules, runs, envs);
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(reconciler);
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.get(
                                "site_update_schedules.get",
                                PATH,
                                Access.org("sites:read"),
                                call -> Reply.ok(json(call.org().orgId())))
                        .withSignature(new Signature(
                                "Get the update schedule of an org",
                                Signature.Kind.GET,
                                null,
                                SiteUpdateSchedule.class)),
                Endpoint.patch("site_update_schedules.update", PATH, Access.org("sites:write"), this::change)
                        .withSignature(new Signature(
                                "Change the update schedule of an org",
                                Signature.Kind.MERGE_PATCH,
                                UpdateSchedule.class,
                                SiteUpdateSchedule.class))
                        .audited());
    }

    private Reply change(Call call) {
        UnaryOperator<UpdateSchedule> patch = RequestReader.readPatch(call.bodyObject(), UpdateSchedule.class);
        String orgId = call.org().orgId();
        return context.mutations()
                .run(
                        call,
                        draft -> {
                            Optional<StoredUpdateSchedule> stored = schedules.ofOrg(orgId);
                            List<SiteEnv> sites = envs.productionOf(orgId);
                            UpdateSchedule current = effective(stored, sites);
                            UpdateSchedule wanted = patch.apply(current);
                            UpdateRunFeature.requireSites(sites, "/excluded_site_ids", wanted.excludedSiteIds());
                            draft.resource(orgId);
                            if (wanted.equals(current)) {
                                return;
                            }
                            stored.ifPresentOrElse(
                                    existing -> existing.append(draft, new StoredUpdateSchedule.Event.Updated(wanted)),
                                    () -> create(draft, orgId, wanted));
                            Audit.allowed(draft, call, call.endpoint().operation(), orgId);
                        },
                        _ -> Optional.of(json(orgId)));
    }

    private static void create(Draft draft, String orgId, UpdateSchedule schedule) {
        AggregateKey key = StoredUpdateSchedule.TYPE.key(draft.newId(StoredUpdateSchedule.TYPE.idPrefix()));
        draft.race(new Precondition.Claim("site_update_schedule", orgId, key))
                .append(StoredUpdateSchedule.Event.CODEC.encode(
                        key, Owner.org(orgId), new StoredUpdateSchedule.Event.Created(schedule)));
    }

    /** Leaves out the exclusions of sites that have been deleted. */
    private static UpdateSchedule effective(Optional<StoredUpdateSchedule> stored, List<SiteEnv> sites) {
        UpdateSchedule schedule = stored.map(StoredUpdateSchedule::schedule).orElse(UpdateSchedule.DEFAULT);
        Set<String> existing = sites.stream().map(SiteEnv::siteId).collect(Collectors.toSet());
        return schedule.excluding(
                schedule.excludedSiteIds().stream().filter(existing::contains).toList());
    }

    private ObjectNode json(String orgId) {
        Optional<StoredUpdateSchedule> stored = schedules.ofOrg(orgId);
        return RecordJson.write(new SiteUpdateSchedule(
                effective(stored, envs.productionOf(orgId)),
                stored.flatMap(StoredUpdateSchedule::nextRunAt).orElse(null)));
    }
}
