package dev.vt.control.sites.job;

import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.sites.remote.HostShell;
import dev.vt.control.sites.remote.NoFields;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Serves the job endpoints and runs the queue. */
public final class JobFeature extends ResourceFeature<Job, JobEvent> implements AutoCloseable {
    @Ref("JobLog")
    record LogPage(
            List<LogEntry> entries,

            @Doc("Pass it as the cursor to read the entries that follow.")
            String cursor,

            @Doc("Whether the job has finished and these are its last entries.")
            boolean complete) {}

    private static final String PATH = "/v1/orgs/{org_id}/jobs";
    private static final String ITEM = PATH + "/{job_id}";
    private static final Access READ = Access.org("sites:read");
    private static final int PAGE_ENTRIES = 500;
    private static final Duration FOLLOW_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration FOLLOW_POLL = Duration.ofMillis(200);

    private final JobWriter writer;
    private final JobLogs logs;
    private final JobDispatcher dispatcher;
    private final JobPruner pruner;
    private final List<OverviewSource> overview;

    public JobFeature(JobServices services) {
        super(services.context(), Job.TYPE, JobEvent.CODEC, new JobProjection());
        this.writer = new JobWriter(state, services.jobs(), services.envs(), services.config());
        this.logs = new JobLogs(state, services.config());
        this.dispatcher = new JobDispatcher(services, writer, logs);
        this.pruner = new JobPruner(services, writer);
        this.overview = new JobOverview(
                        services.jobs(),
                        services.envs(),
                        services.hosts(),
                        services.context().clock())
                .sources();
    }

    @Override
    public List<OverviewSource> overview() {
        return overview;
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(dispatcher, pruner);
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                list(
                        "List the jobs of an org",
                        PATH,
                        READ,
                        call -> all().withSite("site_id"),
                        "status",
                        "type",
                        "host_id",
                        "site_id",
                        "site_env_id"),
                get("Get a job", ITEM, READ),
                Endpoint.get("jobs.log", ITEM + "/log", READ, this::log)
                        .withParameters(Set.of("cursor", "follow"))
                        .withSignature(new Signature(
                                "Read the log of a job; with follow=true, wait up to 5 s for new entries",
                                Signature.Kind.GET,
                                null,
                                LogPage.class)),
                Endpoint.get("jobs.timeline", ITEM + "/timeline", READ, this::timeline)
                        .withSignature(new Signature(
                                "Get the tasks of a job with their times", Signature.Kind.GET, null, Timeline.class)),
                Endpoint.post("jobs.cancel", ITEM + "/cancel", Access.org("sites:write"), this::cancel)
                        .withSignature(new Signature("Cancel a job", Signature.Kind.START, NoFields.class, Job.class))
                        .audited());
    }

    private Reply log(Call call) {
        JobLogs.Cursor from =
                call.parameter("cursor").map(JobLogs.Cursor::parse).orElse(JobLogs.Cursor.START);
        BooleanSupplier late = HostShell.after(call.flag("follow") ? FOLLOW_TIMEOUT : Duration.ZERO);
        while (true) {
            // A worker stores its last entries before it finishes the job, so the job must be read first.
            Job job = find(call);
            JobLogs.Page page = logs.read(job, from, PAGE_ENTRIES);
            boolean complete = job.status().finished() && page.atEnd();
            if (complete || !page.entries().isEmpty() || late.getAsBoolean()) {
                return Reply.ok(
                        RecordJson.write(new LogPage(page.entries(), page.next().text(), complete)));
            }
            LockSupport.parkNanos(FOLLOW_POLL.toNanos());
        }
    }

    private Reply timeline(Call call) {
        Job job = find(call);
        return Reply.ok(RecordJson.write(Timeline.of(
                job, logs.read(job, JobLogs.Cursor.START, Integer.MAX_VALUE).entries())));
    }

    private Reply cancel(Call call) {
        return mutate(call, draft -> {
            Job job = find(call);
            if (writer.cancel(draft.resource(job.id()).id("job", job.id()).started("job", job.id()), job)) {
                draft.change(Change.update(
                        "job", job.id(), job.name(), job.status() == JobStatus.QUEUED ? "cancelled" : "stopping"));
                Audit.allowed(draft, call, call.endpoint().operation(), job.id());
            }
        });
    }

    @Override
    public void close() {
        dispatcher.close();
    }
}
