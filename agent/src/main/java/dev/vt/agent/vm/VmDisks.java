package dev.vt.agent.vm;

import dev.vt.agent.boot.BootException;
import dev.vt.agent.boot.BootOutcome;
import dev.vt.agent.boot.BootResources;
import dev.vt.agent.pool.FileSystemTools;
import dev.vt.agent.pool.ImageDisks;
import dev.vt.agent.pool.Pool;
import dev.vt.agent.pool.PoolException;
import dev.vt.agent.pool.StagedDevice;
import dev.vt.agent.pool.ToolException;
import dev.vt.runtime.channel.GuestConfig;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Manages the persistent disks of standalone VMs, from the first run until deletion. Thread-safe. */
public final class VmDisks implements BootResources.Scratch {
    /** The maximum length of an error detail. Tools may print much more about a bad disk. */
    private static final int MAX_DETAIL_LENGTH = 400;

    private final Pool pool;
    private final FileSystemTools tools;
    private final ImageDisks images;
    private final BootResources.Scratch boots;
    private final Set<String> made = ConcurrentHashMap.newKeySet();

    /** @param boots provides the disks that last for one boot */
    public VmDisks(Pool pool, FileSystemTools tools, BootResources.Scratch boots) {
        this.boots = boots;
        this.pool = pool;
        this.tools = tools;
        this.images = new ImageDisks(pool);
    }

    /**
     * Records that the VM has run here before. A missing disk is then reported as an error and never recreated empty.
     */
    void expect(String vmId) {
        made.add(vmId);
    }

    @Override
    public Path create(String vmId, long bytes) throws InterruptedException {
        return device(
                vmId,
                bytes,
                disk -> tools.makeExt4(
                        disk,
                        UUID.nameUUIDFromBytes(vmId.getBytes(StandardCharsets.UTF_8))
                                .toString()));
    }

    @Override
    public Path fromImage(String vmId, long bytes, Path image) throws InterruptedException {
        return device(vmId, bytes, disk -> {
            try {
                long needed = images.copy(vmId, image, disk, bytes);
                if (needed > bytes) {
                    throw refused(
                            "the image's disk needs " + mebibytes(needed) + "Mi, but the VM's disk has only "
                                    + mebibytes(bytes)
                                    + "Mi: stop the VM, enlarge its disk with 'vt vms update --disk', and start it",
                            null);
                }
            } catch (ToolException e) {
                throw refused(e.getMessage() + "; then create a VM from the new image", e);
            }
        });
    }

    private static BootException refused(String why, @Nullable Exception cause) {
        return new BootException(
                BootOutcome.DISK_REFUSED,
                why.length() > MAX_DETAIL_LENGTH ? why.substring(0, MAX_DETAIL_LENGTH) : why,
                cause);
    }

    private static long mebibytes(long bytes) {
        return Math.ceilDiv(bytes, 1L << 20);
    }

    /** Writes the initial content of a new disk. */
    private interface Filler {
        void fill(Path disk) throws InterruptedException;
    }

    private Path device(String vmId, long bytes, Filler filler) throws InterruptedException {
        try {
            Optional<Path> known = pool.device(vmId);
            if (known.isPresent()) {
                if (pool.size(vmId) < bytes) {
                    // The guest grows the file system when it mounts the disk.
                    pool.grow(vmId, bytes);
                }
                return known.get();
            }
            if (made.contains(vmId)) {
                throw new BootException("volume_attach_failed", "not_on_node", null);
            }
            try (StagedDevice staged = pool.stage(vmId, bytes)) {
                filler.fill(staged.path());
                staged.commit();
            }
            return pool.device(vmId).orElseThrow();
        } catch (PoolException e) {
            boolean full = e.problem() == PoolException.Problem.POOL_LOW_SPACE;
            throw new BootException("driver_start_failed", full ? "disk_full" : "device", e);
        } catch (ToolException e) {
            throw new BootException("driver_start_failed", "device", e);
        }
    }

    Pool pool() {
        return pool;
    }

    /** Deletes the VM's snapshots that are not listed. */
    void keepSnapshots(String vmId, List<String> kept) {
        for (String snapshotId : pool.snapshots(vmId)) {
            if (!kept.contains(snapshotId)) {
                pool.deleteSnapshot(vmId, snapshotId);
            }
        }
    }

    @Override
    public Path withFiles(String vmId, String label, SortedMap<String, byte[]> files) {
        return boots.withFiles(vmId, label, files);
    }

    /** Deletes only the per-boot disks. The VM's own disk persists. */
    @Override
    public void delete(String vmId) {
        boots.delete(vmId);
    }

    /** @throws PoolException if a VM is using the disk */
    void free(String vmId) {
        pool.delete(vmId);
        made.remove(vmId);
    }

    @Override
    public GuestConfig.Scratch kind() {
        return GuestConfig.Scratch.KEPT;
    }
}
