package dev.vt.agent.volume;

import dev.vt.agent.diskjob.JobResult;
import dev.vt.agent.diskjob.JobThread;
import dev.vt.agent.pool.Pool;
import dev.vt.api.node.VolumeJob;
import dev.vt.backup.BackupEngine;
import dev.vt.backup.BackupException;
import dev.vt.backup.Cancellation;
import dev.vt.backup.Repository;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Uploads a snapshot to its backup repository, with holes as zeros, and reports its size and SHA-256. */
final class BackupJob implements JobThread.Body {
    private static final Logger log = LoggerFactory.getLogger(BackupJob.class);

    private final Pool pool;
    private final VolumeServices node;
    private final VolumeJob job;

    BackupJob(Pool pool, VolumeServices node, VolumeJob job) {
        this.pool = pool;
        this.node = node;
        this.job = job;
    }

    @Override
    public JobResult run(Cancellation cancellation) throws InterruptedException {
        String snapshotId = job.snapshotId();
        Optional<Path> snapshot = snapshotId == null ? Optional.empty() : pool.snapshot(job.volumeId(), snapshotId);
        if (snapshot.isEmpty()) {
            return JobResult.failed("snapshot_missing", "");
        }
        Optional<Repository> repository = repository(node, job);
        if (repository.isEmpty()) {
            return JobResult.failed("key_unavailable", "");
        }
        MessageDigest digest = sha256();
        try (InputStream bytes = new DigestInputStream(new SparseInput(snapshot.get()), digest)) {
            long length = Files.size(snapshot.get());
            free(repository.get(), cancellation);
            BackupEngine.Stored stored =
                    node.backups().backup(repository.get(), job.jobId(), bytes, length, cancellation);
            return new JobResult(
                    "", "", "", length, stored.addedBytes(), HexFormat.of().formatHex(digest.digest()));
        } catch (IOException e) {
            throw new BackupException(BackupException.Problem.READ_FAILED, "the snapshot could not be opened", e);
        } finally {
            repository.get().wipe();
        }
    }

    /** Prunes obsolete backups first, because the store may need the space. A failure does not prevent the backup. */
    private void free(Repository repository, Cancellation cancellation) {
        if (job.obsolete().isEmpty()) {
            return;
        }
        try {
            node.backups().forget(repository, Set.copyOf(job.obsolete()), cancellation);
        } catch (BackupException e) {
            log.warn(
                    "could not prune obsolete backups volume={} reason={}",
                    job.volumeId(),
                    e.problem().code(),
                    e);
        }
    }

    static Optional<Repository> repository(VolumeServices node, VolumeJob job) throws InterruptedException {
        String path = job.repository();
        return path == null ? Optional.empty() : node.credentials().forJob(job.jobId(), path);
    }

    static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}
