package dev.vt.control.sites.move;

import static java.util.Objects.requireNonNull;

import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.sites.backup.BackupScope;
import dev.vt.control.sites.backup.SiteBackup;
import dev.vt.control.sites.backup.SiteBackups;
import dev.vt.control.sites.env.EnvKind;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.host.HostStatus;
import dev.vt.control.sites.host.SiteHost;
import dev.vt.control.sites.job.Job;
import dev.vt.control.sites.job.JobKind;
import dev.vt.control.sites.job.JobRun;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostException;
import dev.vt.control.sites.remote.HostResult;
import dev.vt.control.sites.remote.NoFields;
import dev.vt.control.sites.site.SiteState;
import dev.vt.control.sites.upload.ProducedStream;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Gives the job's host an environment that it does not have. The job on production first moves the site's records there. */
final class RecoverJob extends JobKind<RecoverJob.Params, RecoverJob.Result> {
    /** Without backups, the environment is copied from the job's source. */
    record Params(@Nullable String filesBackupId, @Nullable String databaseBackupId, String releaseId) {}

    enum Outcome {
        RESTORED,
        COPIED,
        /** The host had the environment already. */
        UNCHANGED
    }

    record Result(Outcome outcome, List<String> warnings) {}

    private record Present(@Nullable String releaseId) {}

    /** @param databaseSha256 set if the database comes from a second backup */
    private record Restore(
            String sha256,
            BackupScope scope,
            String releaseId,
            @Nullable String databaseSha256) {}

    private record Copy(String releaseId) {}

    private record Report(@OmitEmpty List<String> warnings) {}

    private record Retained(List<String> retainedReleaseIds) {}

    private final Relocation relocation;
    private final SiteBackups backups;
    private final StaleCopies staleCopies;

    RecoverJob(Relocation relocation, SiteBackups backups, StaleCopies staleCopies) {
        super("site_recover", Params.class, Result.class);
        this.relocation = relocation;
        this.backups = backups;
        this.staleCopies = staleCopies;
    }

    /** Returns why a site must not be recovered from a backup while its host has this status. */
    static Optional<Problem> obstacle(SiteEnv env, SiteHost lost, SiteHost target) {
        if (lost.id().equals(target.id()) || lost.status() == HostStatus.UNREACHABLE) {
            return Optional.empty();
        }
        String message = "host " + lost.name() + " responded at its last check, and a recovery would discard what "
                + env.siteName() + " has stored since its backup; move the site instead, or shut the host down";
        return Optional.of(Problem.of(ErrorCode.INVALID_STATE, message)
                .withHint("vt sites move " + env.siteName() + " --to " + target.name() + " --wait"));
    }

    @Override
    protected Optional<SiteState> stateWhileRunning() {
        return Optional.of(SiteState.RESTORING);
    }

    @Override
    protected boolean changesHost() {
        return true;
    }

    /** The jobs that wait for the lost host then run on the new one. */
    @Override
    protected boolean urgent() {
        return true;
    }

    @Override
    protected boolean leavesEnvIntact(Failure failure) {
        return false;
    }

    @Override
    protected Result run(JobRun run, Params params) {
        SiteEnv env = run.env();
        if (!env.hostId().equals(run.host().id())) {
            relocate(run, env);
        }
        String present = run.query(env, "present_release", new NoFields())
                .as(Present.class)
                .releaseId();
        if (present != null && !present.equals(params.releaseId())) {
            run.log("host " + run.host().name() + " has " + env.label() + " already, so it is not replaced");
            run.playbook("env_reset", new Present(env.currentReleaseId()));
            return new Result(Outcome.UNCHANGED, List.of());
        }
        run.commit(draft -> relocation.lifecycle().moved(draft, env));
        Outcome outcome = params.filesBackupId() == null ? Outcome.COPIED : Outcome.RESTORED;
        try {
            HostResult result = outcome == Outcome.COPIED ? copy(run, params) : restore(run, params);
            return new Result(outcome, result.as(Report.class).warnings());
        } catch (HostException e) {
            Failure cause = e.failure();
            String again = "vt sites hosts recover " + run.host().name() + " --wait";
            String fix = cause.fix() == null ? again : cause.fix() + "; then: " + again;
            throw new HostException(new Failure(cause.code(), cause.message(), fix, cause.retryable()));
        }
    }

    @Override
    protected void succeeded(Draft draft, Job job, Params params, Result result) {
        if (result.outcome() != Outcome.UNCHANGED) {
            HostResult retained = new HostResult(RecordJson.write(new Retained(List.of(params.releaseId()))));
            relocation.lifecycle().filled(draft, job, params.releaseId(), retained);
        }
    }

    /** Comes before the restore, because the restored site accepts writes that a later job must not discard. */
    private void relocate(JobRun run, SiteEnv env) {
        SiteHost lost = relocation.hosts().get(env.hostId());
        if (env.kind() != EnvKind.PRODUCTION) {
            throw new HostException(Failure.of(
                    "site_not_recovered",
                    "site " + env.siteName() + " is still on host " + lost.name(),
                    "vt sites jobs list --site " + env.siteName()));
        }
        obstacle(env, lost, run.host()).ifPresent(problem -> {
            throw new ProblemException(problem);
        });
        run.playbook(SiteCopy.DISCARD, new NoFields());
        run.commit(draft -> {
            relocation.record(draft, run.job());
            staleCopies.mark(draft, lost);
            relocation.envsOf(run.job()).stream()
                    .filter(copy -> copy.kind() != EnvKind.PRODUCTION && copy.installed())
                    .forEach(copy -> relocation.envs().setState(draft, copy, SiteState.FAILED));
        });
        relocation.complete(run);
        run.log("the site is now on host " + run.host().name());
    }

    private static HostResult copy(JobRun run, Params params) {
        SiteEnv source = run.source().orElseThrow();
        run.log(run.env().label() + " has no backup, so it is created again as a copy of " + source.label());
        run.allowForDataOf(source);
        return run.playbook("env_create", new Copy(params.releaseId()));
    }

    private HostResult restore(JobRun run, Params params) {
        String files = send(run, requireNonNull(params.filesBackupId()), "backup.tar");
        String databaseId = requireNonNull(params.databaseBackupId());
        Restore step = databaseId.equals(params.filesBackupId())
                ? new Restore(files, BackupScope.FULL, params.releaseId(), null)
                : new Restore(files, BackupScope.FILES, params.releaseId(), send(run, databaseId, "database.tar"));
        return run.playbook(type(), step);
    }

    /** Returns the checksum of the backup. */
    private String send(JobRun run, String backupId, String file) {
        SiteBackup backup = backups.requireCompleted(new OrgScope(run.job().orgId()), backupId);
        run.allowFor(requireNonNull(backup.sizeBytes()));
        run.log("verifying backup " + backup.id() + " and sending it to the host");
        try (ProducedStream archive = backups.read(backup)) {
            run.receive(file, archive);
        }
        return requireNonNull(backup.sha256());
    }
}
