package dev.vt.control.sites.updaterun;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.sites.deploy.Update;
import dev.vt.control.sites.deploy.UpdateJob;
import dev.vt.control.sites.deploy.UpdateRequest;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.host.SiteHosts;
import dev.vt.control.sites.inventory.Inventories;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.remote.NoFields;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Serves update runs. */
public final class UpdateRunFeature extends ResourceFeature<UpdateRun, UpdateRunEvent> {
    record Create(
            @Doc("A plugin or theme is updated on the sites that have it.")
            UpdateRequest selection,

            @Doc("Every site of the org, instead of site_ids.") @OmitEmpty
            boolean allSites,

            @OmitEmpty @Size(max = UpdateRun.MAX_SITES) List<@Schema.Id("site") String> siteIds,
            @OmitEmpty @Size(max = UpdateRun.MAX_SITES) List<@Schema.Id("site") String> excludedSiteIds)
            implements RequestReader.Rules {
        @Override
        public void check(Checks checks) {
            checks.that(
                            allSites == (siteIds == null || siteIds.isEmpty()),
                            "/site_ids",
                            "must be set unless all_sites is true, and only then")
                    .that(
                            selection == null || !selection.selectsNothing(),
                            "/selection",
                            "must select something to update");
        }
    }

    private static final String PATH = "/v1/orgs/{org_id}/site-update-runs";
    private static final String ITEM = PATH + "/{site_update_run_id}";
    private static final Access READ = Access.org("sites:read");
    private static final Access WRITE = Access.org("sites:write");

    private final ServerContext context;
    private final UpdateRuns runs;
    private final SiteEnvs envs;
    private final Jobs jobs;
    private final Inventories inventories;
    private final RunReconciler reconciler;
    private final RunOverview overview;

    public UpdateRunFeature(
            ServerContext context,
            UpdateRuns runs,
            SiteEnvs envs,
            SiteHosts hosts,
            Jobs jobs,
            UpdateJob updateJob,
            Inventories inventories) {
        super(context, UpdateRun.TYPE, UpdateRunEvent.CODEC, new UpdateRunProjection());
        this.context = context;
        this.runs = runs;
        this.envs = envs;
        this.jobs = jobs;
        this.inventories = inventories;
        this.reconciler = new RunReconciler(context, runs, envs, hosts, jobs, updateJob);
        this.overview = new RunOverview(runs, envs, jobs, updateJob, inventories);
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(reconciler);
    }

    @Override
    public List<OverviewSource> overview() {
        return overview.sources();
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.list("site_update_runs.list", PATH, READ, Set.of(), this::page)
                        .withSignature(new Signature(
                                "List the update runs of an org", Signature.Kind.LIST, null, RunReport.class)),
                Endpoint.post("site_update_runs.create", PATH, WRITE, this::start)
                        .withSignature(new Signature(
                                "Update many sites, a few at a time",
                                Signature.Kind.START,
                                Create.class,
                                RunReport.class))
                        .audited(),
                Endpoint.get("site_update_runs.get", ITEM, READ, call -> Reply.resource(json(find(call))))
                        .withSignature(new Signature(
                                "Get the report of an update run", Signature.Kind.GET, null, RunReport.class)),
                Endpoint.post("site_update_runs.cancel", ITEM + "/cancel", WRITE, this::cancel)
                        .withSignature(new Signature(
                                "Cancel an update run; the updates that have started are completed",
                                Signature.Kind.START,
                                NoFields.class,
                                RunReport.class))
                        .audited());
    }

    private Reply page(Call call) {
        // A report needs further queries, which must not wait for a connection while this one is held.
        return state.read(handle -> all().in(call.org())
                        .rows(
                                call,
                                handle,
                                (row, _) -> UpdateRun.of(row),
                                run -> run.row().id()))
                .reply(this::json);
    }

    private Reply start(Call call) {
        Create body = RequestReader.read(call.bodyObject(), Create.class);
        String orgId = call.org().orgId();
        return change(call, draft -> {
            UpdateRun.Plan plan = new UpdateRun.Plan(
                    body.selection(),
                    targets(orgId, body).stream().map(SiteEnv::id).toList(),
                    false);
            UpdateRun running = runs.unfinished(orgId).orElse(null);
            if (running == null) {
                String id = runs.create(draft, orgId, plan);
                Audit.allowed(named(draft, id), call, call.endpoint().operation(), id);
            } else if (running.plan().equals(plan) && !running.cancelRequested()) {
                named(draft, running.id());
            } else {
                draft.refuse(Problem.of(ErrorCode.IN_USE, "another update of " + running.name() + " has not finished")
                        .withHint(running.command() + " --wait"));
            }
        });
    }

    private List<SiteEnv> targets(String orgId, Create body) {
        List<SiteEnv> all = envs.productionOf(orgId);
        requireSites(all, "/site_ids", body.siteIds());
        requireSites(all, "/excluded_site_ids", body.excludedSiteIds());
        List<SiteEnv> targets = all.stream()
                .filter(env -> (body.allSites() || body.siteIds().contains(env.siteId()))
                        && !body.excludedSiteIds().contains(env.siteId()))
                .toList();
        if (targets.isEmpty()) {
            throw new ProblemException(Problem.of(ErrorCode.INVALID_ARGUMENT, "there is no site to update")
                    .withHint("vt sites list"));
        }
        body.selection().plugins().forEach(name -> requireInstalled(targets, Update.Kind.PLUGIN, name));
        body.selection().themes().forEach(name -> requireInstalled(targets, Update.Kind.THEME, name));
        return targets;
    }

    static void requireSites(List<SiteEnv> production, String path, List<String> siteIds) {
        Set<String> known = production.stream().map(SiteEnv::siteId).collect(Collectors.toSet());
        Checks checks = new Checks();
        siteIds.forEach(id -> checks.that(known.contains(id), path, "has " + id + ", which is not a site of this org"));
        checks.done();
    }

    /** A misspelled name would otherwise report every site as up to date. */
    private void requireInstalled(List<SiteEnv> targets, Update.Kind kind, String name) {
        if (targets.stream().allMatch(env -> inventories.lacks(env, kind, name))) {
            throw new ProblemException(Problem.of(
                            ErrorCode.INVALID_ARGUMENT,
                            "none of these sites had a " + JsonColumns.text(kind) + " named " + name
                                    + " at its latest check")
                    .withHint("vt sites updates list --refresh"));
        }
    }

    private Reply cancel(Call call) {
        return change(call, draft -> {
            UpdateRun run = find(call);
            named(draft, run.id());
            if (run.cancelRequested()) {
                return;
            }
            if (run.finishedAt() != null) {
                draft.refuse(Problem.of(ErrorCode.INVALID_STATE, "the run has already finished")
                        .withHint(run.command()));
            }
            runs.append(draft, run, List.of(new UpdateRunEvent.CancelRequested()));
            Audit.allowed(draft, call, call.endpoint().operation(), run.id());
        });
    }

    private static Draft named(Draft draft, String id) {
        return draft.resource(id).id("site_update_run", id).started("site_update_run", id);
    }

    private Reply change(Call call, Consumer<Draft> attempt) {
        return context.mutations()
                .run(call, attempt, id -> runs.find(call.org(), id).map(this::json));
    }

    private ObjectNode json(UpdateRun run) {
        List<RunReport.Entry> entries = runs.entries(run);
        Set<String> retained = jobs.retained(entries.stream()
                .map(entry -> entry.outcome().jobId())
                .filter(Objects::nonNull)
                .toList());
        return RecordJson.write(RunReport.of(
                run,
                entries.stream()
                        .map(entry -> entry.outcome().jobId() == null
                                        || retained.contains(entry.outcome().jobId())
                                ? entry
                                : new RunReport.Entry(
                                        entry.name(), entry.outcome().withoutJob()))
                        .toList()));
    }
}
