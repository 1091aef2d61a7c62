package dev.vt.control.sites.restore;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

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
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.sites.backup.BackupScope;
import dev.vt.control.sites.backup.SiteBackup;
import dev.vt.control.sites.backup.SiteBackups;
import dev.vt.control.sites.env.EnvKind;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.env.SiteEnvs;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.Jobs;
import dev.vt.control.sites.lifecycle.EnvLifecycle;
import dev.vt.control.sites.remote.HostException;
import dev.vt.control.sites.remote.HostShell;
import dev.vt.control.sites.upload.SiteUpload;
import dev.vt.control.sites.upload.SiteUploads;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Serves the endpoints that restore a backup and import a site. */
public final class RestoreFeature implements Feature {
    static final String CONFIRM =
            "The name of the environment whose content is discarded, such as shop or shop/staging.";
    static final String SKIP_BACKUP = "Do not back up the current content first.";
    static final String SCOPE = "The part to restore. The default is the backup's scope.";

    record Preview(
            @Schema.Id("sbak") String backupId,
            @Doc(SCOPE) @Nullable BackupScope scope) {}

    record Restore(
            @Schema.Id("sbak") String backupId,
            @Doc(SCOPE) @Nullable BackupScope scope,
            @Doc(CONFIRM) @Text(max = 200) String confirm,
            @Doc(SKIP_BACKUP) @OmitEmpty boolean skipBackup) {}

    record Import(
            @Doc("Archives and at most one SQL dump.") @Size(min = 1, max = 100)
            List<String> uploadIds,

            @Doc("Further addresses to rewrite, besides the one in the dump.") @Size(max = 10) @OmitEmpty
            List<String> oldUrls,

            @Doc(CONFIRM) @Text(max = 200) String confirm,
            @Doc(SKIP_BACKUP) @OmitEmpty boolean skipBackup)
            implements RequestReader.Rules {
        private static final Pattern URL =
                Pattern.compile("https?://[A-Za-z0-9.-]{1,253}(:[0-9]{1,5})?(/[!-~]{0,200})?");

        @Override
        public void check(Checks checks) {
            checks.that(
                    oldUrls.stream().allMatch(url -> URL.matcher(url).matches()),
                    "/old_urls",
                    "must be URLs such as https://www.example.com");
        }
    }

    record Count(String what, long count) {}

    record SiteRestorePreview(
            String target,

            @Doc("The environment of which the backup was taken.")
            String origin,

            @Doc("If false, all content in the scope is replaced, whatever its age.")
            boolean sameEnvironment,

            BackupScope scope,
            Instant takenAt,

            @Doc("What was added or changed since the backup. Tables of plugins are not counted.")
            List<Count> discards,

            @Doc("Why the host could not count; the restore is still possible.") @Nullable
            String countError) {}

    private record Since(long epochSeconds, BackupScope scope) {}

    private record NewerData(List<Count> counts) {}

    private static final Access WRITE = Access.org("sites:write");

    private final SiteBackups backups;
    private final SiteUploads uploads;
    private final SiteEnvs envs;
    private final Jobs jobs;
    private final HostShell shell;
    private final RestoreJob restoreJob;
    private final ImportJob importJob;

    public RestoreFeature(
            SiteBackups backups,
            SiteUploads uploads,
            SiteEnvs envs,
            Jobs jobs,
            HostShell shell,
            EnvLifecycle lifecycle) {
        this.backups = backups;
        this.uploads = uploads;
        this.envs = envs;
        this.jobs = jobs;
        this.shell = shell;
        this.restoreJob = jobs.register(new RestoreJob(backups, envs, lifecycle));
        this.importJob = jobs.register(new ImportJob(backups, uploads, lifecycle));
    }

    @Override
    public String name() {
        return "site_restore";
    }

    @Override
    public boolean generatesOpenApi() {
        return true;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.post("site_envs.preview_restore", SiteEnvs.PATH + "/restore-preview", WRITE, this::preview)
                        .withoutKey()
                        .withSignature(new Signature(
                                "Count the data that a restore would discard",
                                Signature.Kind.GET,
                                Preview.class,
                                SiteRestorePreview.class)),
                Endpoint.post("site_envs.restore", SiteEnvs.PATH + "/restore", WRITE, this::restore)
                        .withSignature(new Signature(
                                "Replace the content of an environment with a backup",
                                Signature.Kind.START,
                                Restore.class,
                                Job.class))
                        .audited(),
                Endpoint.post("site_envs.import", SiteEnvs.PATH + "/import", WRITE, this::importSite)
                        .withSignature(new Signature(
                                "Replace the content of an environment with an uploaded site",
                                Signature.Kind.START,
                                Import.class,
                                Job.class))
                        .audited());
    }

    private Reply preview(Call call) {
        Preview body = RequestReader.read(call.bodyObject(), Preview.class);
        SiteEnv env = envs.require(call);
        SiteBackup backup = backups.requireCompleted(call.org(), body.backupId());
        BackupScope scope = scope(backup, body.scope());
        Instant takenAt = requireNonNull(backup.takenAt());
        List<Count> counts = List.of();
        String error = null;
        try {
            counts = shell.query(env, "newer_data", new Since(takenAt.getEpochSecond(), scope), NewerData.class)
                    .counts();
        } catch (HostException e) {
            error = e.failure().message();
        }
        return Reply.ok(RecordJson.write(new SiteRestorePreview(
                env.label(), backup.target(), env.id().equals(backup.siteEnvId()), scope, takenAt, counts, error)));
    }

    private Reply restore(Call call) {
        Restore body = RequestReader.read(call.bodyObject(), Restore.class);
        return jobs.submit(call, draft -> {
            SiteEnv env = confirmed(call, body.confirm(), body.skipBackup());
            BackupScope scope = scope(backups.requireCompleted(call.org(), body.backupId()), body.scope());
            String releaseId = scope == BackupScope.DB ? null : newRelease(draft);
            return jobs.enqueue(
                    draft,
                    restoreJob,
                    env,
                    new RestoreJob.Params(body.backupId(), scope, releaseId, body.skipBackup()));
        });
    }

    private Reply importSite(Call call) {
        Import body = RequestReader.read(call.bodyObject(), Import.class);
        return jobs.submit(call, draft -> {
            SiteEnv env = confirmed(call, body.confirm(), body.skipBackup());
            List<SiteUpload> files = body.uploadIds().stream()
                    .map(id -> uploads.require(env.orgId(), id))
                    .toList();
            return jobs.enqueue(
                    draft,
                    importJob,
                    env,
                    new ImportJob.Params(newRelease(draft), files, body.oldUrls(), body.skipBackup()));
        });
    }

    private SiteEnv confirmed(Call call, String name, boolean skipBackup) {
        SiteEnv env = envs.require(call);
        if (skipBackup && env.kind() == EnvKind.PRODUCTION && !call.caller().may("sites:admin", env.location())) {
            throw new ProblemException(Problem.of(
                    ErrorCode.INSUFFICIENT_SCOPE, "replacing production without a backup needs the scope sites:admin"));
        }
        new Checks()
                .that(
                        name.equals(env.label()),
                        "/confirm",
                        "must be " + env.label() + ", the environment whose content is discarded")
                .done();
        return env;
    }

    private static BackupScope scope(SiteBackup backup, @Nullable BackupScope wanted) {
        BackupScope scope = requireNonNullElse(wanted, backup.scope());
        if (!backup.scope().includes(scope)) {
            String message = "backup " + backup.id() + " has the scope " + JsonColumns.text(backup.scope())
                    + ", which does not include " + JsonColumns.text(scope);
            throw new ProblemException(Problem.of(ErrorCode.BACKUP_NOT_USABLE, message)
                    .withHint("vt sites backups list " + backup.target()));
        }
        return scope;
    }

    private static String newRelease(Draft draft) {
        return draft.newId(SiteEnvs.RELEASE_PREFIX);
    }
}
