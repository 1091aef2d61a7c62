package dev.vt.agent.pool;

import dev.vt.agent.pool.PoolException.Problem;
import dev.vt.agent.pool.QemuImg.Compression;
import dev.vt.agent.pool.QemuImg.Source;
import dev.vt.api.node.DiskConversion;
import dev.vt.api.node.DiskConversion.Failure;
import dev.vt.api.node.DiskConversion.Report;
import dev.vt.api.node.DiskConversion.Result;
import dev.vt.images.disk.BootRecord;
import dev.vt.images.disk.DiskException;
import dev.vt.images.disk.DiskFormat;
import dev.vt.images.disk.DiskHeader;
import dev.vt.images.disk.SparseStream;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.concurrent.Semaphore;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts disks to qcow2 for imports and exports (ADR 225). Its files are staged in a pool and never committed, so
 * nothing remains after a failure or a crash. Thread-safe; an interrupt cancels a conversion.
 */
public final class DiskConverter {
    private static final Logger log = LoggerFactory.getLogger(DiskConverter.class);
    private static final int MAX_CONCURRENT = 4;
    private static final int SECTOR = 512;

    private final Pools pools;
    private final QemuImg qemuImg = new QemuImg("qemu-img");
    private final Semaphore permits = new Semaphore(MAX_CONCURRENT);

    public DiskConverter(Pools pools) {
        this.pools = pools;
    }

    /**
     * Serves one request, and reports a failure in the output.
     *
     * @param id names the staged files
     * @param input the file of an import, as a {@link SparseStream}
     */
    public void convert(String id, DiskConversion request, InputStream input, OutputStream output)
            throws IOException, InterruptedException {
        if (!permits.tryAcquire()) {
            fail(output, new Failure(false, "it is converting " + MAX_CONCURRENT + " disks", "try again later"));
            return;
        }
        try {
            qemuImg.requireInstalled();
            String deviceId = request.deviceId();
            Pool pool = deviceId == null
                    ? pools.ofRootDisks()
                    : pools.holding(deviceId).orElseThrow(() -> absent(deviceId));
            try (StagedDevice qcow2 = pool.stage(id + "qcow2", 0)) {
                report(output, new Report(0, null, null));
                Job job = new Job(id, pool, qcow2.path(), percent -> progress(output, percent));
                Result result = deviceId == null ? job.importFile(input) : job.export(deviceId, request);
                report(output, new Report(100, result, null));
                Files.copy(qcow2.path(), output);
                output.flush();
            }
        } catch (DiskException e) {
            fail(output, new Failure(true, String.valueOf(e.getMessage()), e.fix()));
        } catch (PoolException | ToolException e) {
            log.warn("disk conversion failed session={}", id, e);
            boolean full = e instanceof PoolException pool && pool.problem() == Problem.POOL_LOW_SPACE;
            fail(
                    output,
                    new Failure(
                            false,
                            e.getMessage() + (full && e.getCause() != null ? ": the pool is full" : ""),
                            full ? "free some space; see vt nodes pools list" : "try again, or see the node's log"));
        } finally {
            permits.release();
        }
    }

    private static void fail(OutputStream output, Failure failure) throws IOException {
        report(output, new Report(0, null, failure));
    }

    private static void progress(OutputStream output, int percent) {
        try {
            report(output, new Report(percent, null, null));
        } catch (IOException e) {
            log.debug("progress not sent; the session is ending", e);
        }
    }

    private static void report(OutputStream output, Report report) throws IOException {
        output.write(Json.bytes(report));
        output.write('\n');
        output.flush();
    }

    private static PoolException absent(String id) {
        return new PoolException(Problem.NOT_ON_NODE, id + " is not on this node");
    }

    private final class Job {
        private final String id;
        private final Pool pool;
        private final Path target;
        private final IntConsumer percent;

        Job(String id, Pool pool, Path target, IntConsumer percent) {
            this.id = id;
            this.pool = pool;
            this.target = target;
            this.percent = percent;
        }

        Result importFile(InputStream input) throws IOException, InterruptedException {
            try (StagedDevice file = pool.stage(id + "source", 0)) {
                SparseStream.read(input, file.path(), this::requireSpace);
                Source source = new Source(file.path(), DiskHeader.format(ImageDisks.head(file.path())));
                long diskBytes = qemuImg.diskBytes(source);
                qemuImg.check(source);
                qemuImg.copyStart(source, Math.min(DiskHeader.BYTES, diskBytes / SECTOR * SECTOR), target);
                BootRecord boot = BootRecord.of(ImageDisks.head(target));
                boot.requireComplete(diskBytes);
                qemuImg.toQcow2(source, target, Compression.ZSTD, percent);
                return new Result(Files.size(target), diskBytes, null, boot.firmware());
            }
        }

        private void requireSpace() {
            if (pool.facts().isFull()) {
                throw new PoolException(
                        Problem.POOL_LOW_SPACE, "less than a tenth of pool " + pool.name() + " is free");
            }
        }

        Result export(String deviceId, DiskConversion request) throws IOException, InterruptedException {
            String snapshotId = request.snapshotId();
            long diskBytes;
            // The sandbox takes over the file that it reads, so it gets a copy.
            try (StagedDevice copy = snapshotId == null
                    ? copyIdle(deviceId)
                    : copy(pool.snapshot(deviceId, snapshotId).orElseThrow(() -> absent(snapshotId)))) {
                diskBytes = Files.size(copy.path());
                Compression compression = request.compress() ? Compression.ZLIB : Compression.NONE;
                qemuImg.toQcow2(new Source(copy.path(), DiskFormat.RAW), target, compression, percent);
            }
            MessageDigest hash = Digests.newSha256();
            Files.copy(target, new DigestOutputStream(OutputStream.nullOutputStream(), hash));
            return new Result(Files.size(target), diskBytes, HexFormat.of().formatHex(hash.digest()), null);
        }

        /** Holds no lock, so that an export never keeps a VM from starting. */
        private StagedDevice copyIdle(String deviceId) throws IOException {
            Path device = pool.device(deviceId).orElseThrow(() -> absent(deviceId));
            FileTime written = Files.getLastModifiedTime(device);
            StagedDevice copy = copy(device);
            boolean unchanged = false;
            try {
                unchanged = pool.isFree(deviceId) && written.equals(Files.getLastModifiedTime(device));
            } finally {
                if (!unchanged) {
                    copy.close();
                }
            }
            if (!unchanged) {
                throw new PoolException(Problem.BUSY, "the VM was started or changed while its disk was copied");
            }
            return copy;
        }

        private StagedDevice copy(Path file) {
            return pool.copySnapshot(file, id + "source", Thread.currentThread()::isInterrupted);
        }
    }
}
