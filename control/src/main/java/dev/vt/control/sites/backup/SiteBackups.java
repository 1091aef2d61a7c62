package dev.vt.control.sites.backup;

import static java.util.Objects.requireNonNull;

import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.sites.env.SiteEnv;
import dev.vt.control.sites.job.JobRun;
import dev.vt.control.sites.lifecycle.EnvListener;
import dev.vt.control.sites.remote.Failure;
import dev.vt.control.sites.remote.HostException;
import dev.vt.control.sites.upload.ProducedStream;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The facade for site backups. Thread-safe. */
public final class SiteBackups implements EnvListener {
    /** The path of a backup in the HTTP API. */
    public static final String PATH = "/v1/orgs/{org_id}/site-backups/{site_backup_id}";

    private record Export(BackupScope scope) {}

    final BackupQueries queries;
    final Repositories repositories;
    final BackupSchedules schedules;

    public SiteBackups(StateReader state, Repositories repositories, BackupSchedules schedules) {
        this.queries = new BackupQueries(state);
        this.repositories = repositories;
        this.schedules = schedules;
    }

    /** Returns the completed full backup of an environment that was taken last. */
    public Optional<SiteBackup> newestFull(SiteEnv env) {
        return newestWith(env, BackupScope.FULL);
    }

    /** Returns the completed backup that was taken last among those that include this part. */
    public Optional<SiteBackup> newestWith(SiteEnv env, BackupScope part) {
        return queries.newestWith(env.id(), part);
    }

    /** @throws ProblemException {@code not_found}, or {@code backup_not_usable} unless the backup is completed */
    public SiteBackup requireCompleted(OrgScope org, String id) {
        SiteBackup backup = queries.find(org, id).orElseThrow(Refusals::notFound);
        unusable(backup).ifPresent(problem -> {
            throw new ProblemException(problem);
        });
        return backup;
    }

    static Optional<Problem> unusable(SiteBackup backup) {
        return backup.status() == BackupStatus.COMPLETED
                ? Optional.empty()
                : Optional.of(Problem.of(
                                ErrorCode.BACKUP_NOT_USABLE,
                                "the status of backup " + backup.id() + " is " + JsonColumns.text(backup.status()))
                        .withHint("vt sites backups list " + backup.target()));
    }

    /**
     * Takes a full backup inside another job, unless an earlier attempt of the job has. Call it before the job changes anything.
     *
     * @throws HostException if the backup fails
     */
    public SiteBackup take(JobRun run, SiteEnv env, BackupReason reason) {
        if (queries.ofJob(run.job().id(), env.id()).isEmpty()) {
            run.commit(draft ->
                    create(draft, env, BackupScope.FULL, reason, run.job().id()));
        }
        try {
            return complete(run, env);
        } catch (HostException e) {
            Failure cause = e.failure();
            String message = "the backup of " + env.label() + " failed, so nothing was changed: " + cause.message();
            throw new HostException(new Failure(cause.code(), message, cause.fix(), cause.retryable()));
        }
    }

    /** Opens the archive of a completed backup. The stream throws instead of ending if the checksum differs. */
    public ProducedStream read(SiteBackup backup) {
        return ProducedStream.start("site-backup-read", (out, abandoned) -> {
            Checksum checksum = new Checksum(out, () -> {});
            repositories.read(backup, checksum, abandoned);
            requireSame(backup, requireNonNull(backup.sha256()), checksum.finish());
        });
    }

    @Override
    public void beforeDelete(JobRun run, SiteEnv env) {
        take(run, env, BackupReason.DELETE);
    }

    @Override
    public void beforeRefresh(JobRun run, SiteEnv env) {
        take(run, env, BackupReason.REFRESH);
    }

    @Override
    public void deleted(Draft draft, SiteEnv env) {
        schedules.delete(draft, env);
    }

    /** Records a pending backup, which the job completes. */
    void create(Draft draft, SiteEnv env, BackupScope scope, BackupReason reason, String jobId) {
        String id = draft.newId(SiteBackup.TYPE.idPrefix());
        SiteBackupEvent created =
                new SiteBackupEvent.Created(env.siteId(), env.siteName(), env.id(), env.label(), scope, reason, jobId);
        draft.id("site_backup", id).append(SiteBackupEvent.CODEC.encode(SiteBackup.TYPE.key(id), env.owner(), created));
    }

    /** Stores the job's backup of an environment, and reads it back. */
    SiteBackup complete(JobRun run, SiteEnv env) {
        SiteBackup pending = queries.ofJob(run.job().id(), env.id()).orElseThrow();
        if (pending.status() == BackupStatus.COMPLETED) {
            return pending;
        }
        SiteBackup backup = start(run, env, pending.id());
        CompletableFuture<Checksum.Sum> sent = new CompletableFuture<>();
        long added;
        try (ProducedStream archive = ProducedStream.start("site-backup-export", (out, abandoned) -> {
            Checksum checksum = new Checksum(out, run::progress);
            run.send(env, "export", new Export(backup.scope()), checksum);
            sent.complete(checksum.finish());
        })) {
            added = repositories.write(backup, archive, run::stopped);
        }
        Checksum.Sum sum = sent.resultNow();
        run.log("stored " + mebibytes(sum.sizeBytes()) + ", of which " + mebibytes(added)
                + " are new; reading the backup back");
        verify(run, backup, sum.sha256());
        run.commit(draft -> queries.get(backup.id())
                .append(
                        draft,
                        new SiteBackupEvent.Completed(
                                sum.sizeBytes(),
                                added,
                                sum.sha256(),
                                requireNonNull(schedules.policy(env).retainUntil(draft.now())))));
        run.log("completed backup " + backup.id());
        return queries.get(backup.id());
    }

    /** @throws HostException unless the store returns the whole archive with this checksum */
    void verify(JobRun run, SiteBackup backup, String sha256) {
        Checksum readBack = new Checksum(OutputStream.nullOutputStream(), run::progress);
        repositories.read(backup, readBack, run::stopped);
        requireSame(backup, sha256, readBack.finish());
    }

    private SiteBackup start(JobRun run, SiteEnv env, String id) {
        String store = repositories.storeForNewBackups();
        run.commit(draft -> {
            repositories.ensureKey(draft, env.siteId());
            queries.get(id)
                    .append(draft, new SiteBackupEvent.Started(store, run.job().attempt(), draft.now()));
        });
        run.log("backing up " + env.label());
        if (Repositories.isLocal(store)) {
            run.log(
                    "warning: the cluster has no backup store, so the backup is in this server's data directory; an operator can add one: "
                            + Repositories.CONFIGURE_STORE);
        }
        run.allowForDataOf(env);
        return queries.get(id);
    }

    private static void requireSame(SiteBackup backup, String expected, Checksum.Sum actual) {
        if (!actual.sha256().equals(expected)) {
            throw new HostException(Failure.of(
                    "backup_damaged",
                    "backup " + backup.id() + " does not have the checksum with which it was stored",
                    "check the backup store"));
        }
    }

    private static String mebibytes(long bytes) {
        return Math.ceilDiv(bytes, 1 << 20) + " MiB";
    }
}
