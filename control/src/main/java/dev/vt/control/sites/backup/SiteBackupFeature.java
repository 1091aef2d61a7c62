package dev.vt.control.sites.backup;

import static java.util.Objects.requireNonNullElse;

import dev.vt.control.cluster.time.RetentionTime;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.Signature;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.overview.ActiveProblem;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ResourceFeature;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.remote.HostShell;
import dev.vt.control.sites.remote.NoFields;
import dev.vt.control.sites.upload.ProducedStream;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Serves the endpoints of site backups, and the export of a database. */
public final class SiteBackupFeature extends ResourceFeature<SiteBackup, SiteBackupEvent> {
    record Create(@Doc("The default is full.") @Nullable BackupScope scope) {}

    private static final Access READ = Access.org("sites:read");
    private static final Access WRITE = Access.org("sites:write");
    /** A database holds password hashes and session tokens, so reading it is as powerful as logging in. */
    private static final Access DOWNLOAD = Access.org("sites:login");

    private static final Duration EXPORT_TIMEOUT = Duration.ofHours(6);

    private final SiteBackups backups;
    private final SiteEnvs envs;
    private final Jobs jobs;
    private final HostShell shell;
    private final BackupJob create;
    private final CleanupJob cleanup;
    private final BackupReconciler reconciler;
    private final Downloads downloads;

    public SiteBackupFeature(
            ServerContext context,
            SiteBackups backups,
            SiteBackupAdapter adapter,
            SiteEnvs envs,
            Jobs jobs,
            HostShell shell) {
        super(context, SiteBackup.TYPE, SiteBackupEvent.CODEC, new SiteBackupProjection());
        this.backups = backups;
        this.envs = envs;
        this.jobs = jobs;
        this.shell = shell;
        this.create = jobs.register(new BackupJob(backups, jobs));
        this.cleanup = jobs.register(new CleanupJob(backups, envs, jobs, () -> RetentionTime.now(context)));
        this.reconciler = new BackupReconciler(context, backups, adapter, envs, jobs, create, cleanup);
        this.downloads = new Downloads(context.system());
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(reconciler);
    }

    @Override
    public List<OverviewSource> overview() {
        return List.of(OverviewSource.problems("site backups", Access.org("sites:read"), this::problems));
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                list(
                        "List the backups of an org's sites, including those of deleted sites",
                        "/v1/orgs/{org_id}/site-backups",
                        READ,
                        call -> all().withSite("site_id"),
                        "site_id",
                        "site_name",
                        "site_env_id",
                        "target",
                        "status",
                        "scope",
                        "reason",
                        "job_id",
                        "include_deleted"),
                get("Get a site backup", SiteBackups.PATH, READ),
                Endpoint.post("site_backups.create", SiteEnvs.PATH + "/backups", WRITE, this::create)
                        .withSignature(
                                new Signature("Back up an environment", Signature.Kind.START, Create.class, Job.class))
                        .audited(),
                Endpoint.post(
                                "site_backups.cleanup",
                                SiteEnvs.PATH + "/backup-cleanup",
                                WRITE,
                                call -> jobs.submit(call, draft -> cleanup.enqueue(draft, envs.require(call))))
                        .withSignature(new Signature(
                                "Delete the backups of the environment's site that are past their retention date",
                                Signature.Kind.START,
                                null,
                                Job.class))
                        .audited(),
                Endpoint.get("site_backups.download", SiteBackups.PATH + "/archive", DOWNLOAD, this::download)
                        .withSignature(new Signature(
                                "Download a backup as a tar archive", Signature.Kind.DOWNLOAD, null, NoFields.class))
                        .audited(),
                Endpoint.get("site_envs.export_database", SiteEnvs.PATH + "/database", DOWNLOAD, this::exportDatabase)
                        .withSignature(new Signature(
                                "Download an SQL dump of an environment's database",
                                Signature.Kind.DOWNLOAD,
                                null,
                                NoFields.class))
                        .audited());
    }

    private Reply create(Call call) {
        BackupScope scope = requireNonNullElse(
                RequestReader.read(call.bodyObject(), Create.class).scope(), BackupScope.FULL);
        return jobs.submit(call, draft -> create.enqueue(draft, envs.require(call), scope, BackupReason.MANUAL));
    }

    private Reply download(Call call) {
        SiteBackup backup = backups.requireCompleted(call.org(), call.pathParameter("site_backup_id"));
        return downloads.start(
                call, backup.id(), fileName(backup.target()) + "-" + backup.id() + ".tar", () -> backups.read(backup));
    }

    private Reply exportDatabase(Call call) {
        SiteEnv env = envs.require(call);
        return downloads.start(
                call,
                env.id(),
                fileName(env.label()) + ".sql",
                () -> ProducedStream.start("site-database-export", (out, abandoned) -> {
                    BooleanSupplier late = HostShell.after(EXPORT_TIMEOUT);
                    shell.send(
                            env,
                            "database",
                            new NoFields(),
                            out,
                            () -> abandoned.getAsBoolean() || late.getAsBoolean());
                }));
    }

    private static String fileName(String label) {
        return label.replace('/', '-');
    }

    private List<ActiveProblem> problems() {
        return new BackupQueries(state)
                .lastIfFailed().stream()
                        .flatMap(backup -> envs
                                .find(new OrgScope(backup.orgId()), backup.siteEnvId())
                                .filter(env -> !env.row().deleted())
                                .map(env -> ActiveProblem.error(
                                        "site_backup_failed",
                                        env.subject(),
                                        "the last backup of site " + env.label() + " failed",
                                        backup.error(),
                                        "vt sites backups create " + env.label()))
                                .stream())
                        .toList();
    }
}
