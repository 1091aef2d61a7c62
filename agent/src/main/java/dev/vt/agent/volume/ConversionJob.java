package dev.vt.agent.volume;

import dev.vt.agent.boot.BootOutcome;
import dev.vt.agent.diskjob.JobResult;
import dev.vt.agent.diskjob.JobThread;
import dev.vt.agent.pool.DeviceCopy;
import dev.vt.agent.pool.FileSystemTools;
import dev.vt.agent.pool.Pool;
import dev.vt.agent.pool.PoolException;
import dev.vt.agent.pool.StagedDevice;
import dev.vt.api.node.PlannedVolume;
import dev.vt.backup.Cancellation;
import dev.vt.os.DiskFile;
import dev.vt.runtime.HostVolumes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Replaces a device that a VM could have written with a new file system that has the same files and UUID. The original
 * is only read, and is replaced by one rename once the copy is on disk, so a crash or a failure leaves it as it was.
 */
final class ConversionJob implements JobThread.Body {
    static final Duration LIMIT = Duration.ofHours(12);

    /** The share of the pool that must stay free, because other volumes keep growing. */
    private static final int RESERVE_DIVISOR = 20;

    private final Pool pool;
    private final FileSystemTools tools;
    private final HostVolumes host;
    private final PlannedVolume volume;
    private final Consumer<HostOrigin> converted;

    /** @param converted receives the identity of the new device */
    ConversionJob(
            Pool pool, FileSystemTools tools, HostVolumes host, PlannedVolume volume, Consumer<HostOrigin> converted) {
        this.pool = pool;
        this.tools = tools;
        this.host = host;
        this.volume = volume;
        this.converted = converted;
    }

    @Override
    public JobResult run(Cancellation cancellation) throws InterruptedException {
        Path device = pool.device(volume.volumeId())
                .orElseThrow(() -> new PoolException(PoolException.Problem.NOT_ON_NODE, "the device is missing"));
        long needed = 0;
        try (DiskFile original = DiskFile.read(device)) {
            if (!original.tryLock()) {
                throw new PoolException(PoolException.Problem.BUSY, "the device is locked");
            }
            if (!Ext4Superblock.hasUuid(device, volume.fsUuid())) {
                return failed(
                        "the device does not hold this volume's file system; restore a backup: vt volumes backups list "
                                + volume.volumeId());
            }
            boolean clean = !Ext4Superblock.needsRecovery(device) && tools.isClean(device);
            Pool.Facts facts = pool.facts();
            needed = Math.max(
                    (clean ? 1 : 2) * allocatedBytes(original) + facts.capacityBytes() / RESERVE_DIVISOR,
                    facts.capacityBytes() / 10);
            if (facts.freeBytes() < needed) {
                return lowSpace(needed);
            }
            return clean ? convert(device, cancellation) : recoverAndConvert(cancellation);
        } catch (PoolException e) {
            if (e.problem() == PoolException.Problem.POOL_LOW_SPACE) {
                return lowSpace(needed);
            }
            throw e;
        } catch (IOException e) {
            throw new PoolException(PoolException.Problem.DRIVER_ERROR, "could not read " + volume.volumeId(), e);
        }
    }

    /** Replays the journal on a copy, so that no tool writes the original. */
    private JobResult recoverAndConvert(Cancellation cancellation) throws InterruptedException {
        DeviceCopy copy = pool.stageCopy(volume.volumeId());
        try (StagedDevice file = copy.file()) {
            copy.updater().update(cancellation::isCancelled);
            return tools.passesCheck(file.path()) ? convert(file.path(), cancellation) : damaged();
        }
    }

    private JobResult convert(Path source, Cancellation cancellation) throws InterruptedException {
        long bytes = Math.max(volume.sizeBytes(), pool.size(volume.volumeId()));
        try (StagedDevice target = pool.stageReplacement(volume.volumeId(), bytes)) {
            tools.makeExt4(target.path(), volume.fsUuid());
            return switch (host.convert(source, target.path(), LIMIT)) {
                case DONE -> commit(target, cancellation);
                case DAMAGED -> damaged();
                case UNSUPPORTED ->
                    failed("the file system uses an ext4 feature that vt does not enable, or has over 2048 levels of"
                            + " directories; run the process on a node with KVM: vt volumes move "
                            + volume.volumeId() + " --to NODE");
                case TARGET_FULL ->
                    failed("the files do not fit in a new file system of the same size; run: vt volumes resize "
                            + volume.volumeId() + " --size " + (Math.ceilDiv(bytes + bytes / 4, 1L << 30)) + "Gi");
                case FAILED -> JobResult.failed("driver_error", "");
            };
        }
    }

    private JobResult commit(StagedDevice target, Cancellation cancellation) {
        if (cancellation.isCancelled()) {
            throw new PoolException(PoolException.Problem.CANCELLED, "the conversion was cancelled");
        }
        HostOrigin origin = HostOrigin.of(target.path())
                .orElseThrow(() -> new PoolException(PoolException.Problem.DRIVER_ERROR, "the new device is missing"));
        target.commit();
        converted.accept(origin);
        return JobResult.NONE;
    }

    private static long allocatedBytes(DiskFile device) throws IOException {
        long sum = 0;
        long start = device.nextData(0);
        while (start >= 0) {
            long end = device.nextHole(start);
            sum += end - start;
            start = device.nextData(end);
        }
        return sum;
    }

    private JobResult lowSpace(long needed) {
        return failed(
                "pool " + pool.name() + " needs " + Math.ceilDiv(needed, 1L << 20) + " MiB free for the copy and has "
                        + (pool.facts().freeBytes() >> 20) + " MiB; free space on its disk (vt nodes pools list)");
    }

    private JobResult damaged() {
        return failed("the file system is damaged; repair a copy of " + volume.volumeId()
                + ".raw with e2fsck, or restore a backup: vt volumes backups list " + volume.volumeId());
    }

    private static JobResult failed(String message) {
        return JobResult.failed(BootOutcome.CONVERSION_FAILED, message);
    }
}
