package dev.vt.agent.vmbackup;

import dev.vt.agent.diskjob.JobResult;
import dev.vt.agent.pool.Pool;
import dev.vt.agent.pool.PoolException;
import dev.vt.agent.volume.VolumeServices;
import dev.vt.api.node.VmBackupJob;
import dev.vt.backup.BackupEngine;
import dev.vt.backup.BackupException;
import dev.vt.backup.Cancellation;
import dev.vt.backup.Repository;
import dev.vt.backup.format.DiskDecoder;
import java.io.IOException;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the disks of VMs in the backup store, and restores them. Calls must run on a platform thread. Thread-safe. */
public final class DiskArchive {
    /** The name of a VM's root disk in a backup. A data disk is named by its id. */
    public static final String ROOT = "root";

    private static final Logger log = LoggerFactory.getLogger(DiskArchive.class);

    /** Copies all disks of a VM at one point in time. */
    @FunctionalInterface
    public interface Capture {
        /** Returns the consistency of the copies and the length of the pause. */
        JobResult into(StagedDisks copies) throws InterruptedException;
    }

    /** The device that receives a disk of a backup. It need not exist. */
    public record Target(Pool pool, String deviceId) {}

    private final BackupEngine engine;
    private final VolumeServices.Credentials credentials;

    public DiskArchive(BackupEngine engine, VolumeServices.Credentials credentials) {
        this.engine = engine;
        this.credentials = credentials;
    }

    /** Asks the servers for the key first, so a job from an outdated plan never pauses the VM. */
    public JobResult backUp(VmBackupJob job, Capture capture, Cancellation cancellation) throws InterruptedException {
        Repository repository = repository(job.backupId(), job.repository());
        try (StagedDisks copies = new StagedDisks()) {
            JobResult captured = capture.into(copies);
            String warning = purge(job, repository, cancellation);
            MessageDigest digest = sha256();
            try (DiskEncoder disks = new DiskEncoder(copies.paths())) {
                BackupEngine.Stored stored = engine.backup(
                        repository,
                        job.backupId(),
                        new DigestInputStream(disks, digest),
                        BackupEngine.UNKNOWN_LENGTH,
                        cancellation);
                return new JobResult(
                        "",
                        warning,
                        captured.consistency(),
                        disks.length(),
                        stored.addedBytes(),
                        hex(digest),
                        captured.pauseMs());
            }
        } catch (IOException e) {
            throw new BackupException(BackupException.Problem.READ_FAILED, "the copy of a disk could not be closed", e);
        } finally {
            repository.wipe();
        }
    }

    /** Runs before the upload, because the store may need the space. Returns a warning, or "" on success. */
    private String purge(VmBackupJob job, Repository repository, Cancellation cancellation) {
        VmBackupJob.Purge purge = job.purge();
        if (purge == null) {
            return "";
        }
        try {
            engine.forget(
                    new Repository(repository.store(), purge.repository(), repository.password()),
                    Set.copyOf(purge.backupIds()),
                    cancellation);
            return "";
        } catch (BackupException e) {
            log.warn(
                    "could not purge deleted vm backups backup={} reason={}",
                    job.backupId(),
                    e.problem().code(),
                    e);
            return "deleted backups remain in the store until a later backup: "
                    + e.problem().code();
        }
    }

    /**
     * Replaces or creates the target devices, but only once all of them have been read, verified and synced.
     *
     * @param targets by the name of the disk in the backup; other disks of the backup are skipped
     */
    public JobResult restore(
            String operationId, VmBackupJob.Source source, Map<String, Target> targets, Cancellation cancellation)
            throws InterruptedException {
        Repository repository = repository(operationId, source.repository());
        MessageDigest digest = sha256();
        try (StagedDisks staged = new StagedDisks();
                DiskDecoder disks = new DiskDecoder((name, bytes) -> Optional.ofNullable(targets.get(name))
                        .map(target -> staged.add(name, target.pool().stageReplacement(target.deviceId(), bytes))))) {
            engine.restoreDespiteLock(
                    repository, source.backupId(), new DigestOutputStream(disks, digest), cancellation);
            if (!disks.isComplete() || !hex(digest).equals(source.sha256())) {
                return JobResult.failed("integrity_check_failed", "the checksum does not match the backup");
            }
            if (!staged.paths().keySet().equals(targets.keySet())) {
                return JobResult.failed("backup_not_usable", "the backup lacks a disk of the VM");
            }
            targets.values().forEach(DiskArchive::requireUnused);
            if (cancellation.isCancelled()) {
                throw new PoolException(PoolException.Problem.CANCELLED, "the restore was cancelled");
            }
            staged.commit();
            return JobResult.moved("", disks.length());
        } catch (IOException e) {
            throw new BackupException(BackupException.Problem.WRITE_FAILED, "a disk could not be closed", e);
        } finally {
            repository.wipe();
        }
    }

    private static void requireUnused(Target target) {
        if (target.pool().device(target.deviceId()).isPresent()
                && !target.pool().isFree(target.deviceId())) {
            throw new PoolException(PoolException.Problem.BUSY, "a VM is using " + target.deviceId());
        }
    }

    private Repository repository(String jobId, String path) throws InterruptedException {
        return credentials
                .forJob(jobId, path)
                .orElseThrow(() ->
                        new BackupException(BackupException.Problem.KEY_UNAVAILABLE, "no server provided the key"));
    }

    private static String hex(MessageDigest digest) {
        return HexFormat.of().formatHex(digest.digest());
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}
