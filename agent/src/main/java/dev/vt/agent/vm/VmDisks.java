package dev.vt.agent.vm;

import dev.vt.agent.boot.BootException;
import dev.vt.agent.boot.BootOutcome;
import dev.vt.agent.boot.BootResources;
import dev.vt.agent.disk.ScratchDisks;
import dev.vt.agent.pool.FileSystemTools;
import dev.vt.agent.pool.ImageDisks;
import dev.vt.agent.pool.Pool;
import dev.vt.agent.pool.PoolException;
import dev.vt.agent.pool.Pools;
import dev.vt.agent.pool.StagedDevice;
import dev.vt.agent.pool.ToolException;
import dev.vt.api.node.DataDisk;
import dev.vt.api.node.PlannedVm;
import dev.vt.images.disk.DiskException;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.channel.GuestConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Manages the persistent disks of standalone VMs, from the first run until deletion. Thread-safe. */
public final class VmDisks implements BootResources.Scratch {
    private static final Logger log = LoggerFactory.getLogger(VmDisks.class);

    /** The maximum length of an error detail. Tools may print much more about a bad disk. */
    private static final int MAX_DETAIL_LENGTH = 400;

    private static final String GAP = "-gap";
    private static final String ISO = "-iso";

    private final Pools pools;
    private final Pool pool;
    private final FileSystemTools tools;
    private final ImageDisks images;
    private final ScratchDisks boots;
    private final Set<String> made = ConcurrentHashMap.newKeySet();

    /** @param boots provides the disks that last for one boot */
    public VmDisks(Pools pools, FileSystemTools tools, ScratchDisks boots) {
        this.boots = boots;
        this.pools = pools;
        this.pool = pools.ofRootDisks();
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
    public Path fromImage(String vmId, long bytes, Path image, String firmware) throws InterruptedException {
        return device(vmId, bytes, disk -> {
            try {
                long needed = images.copy(vmId, image, disk, bytes, firmware);
                if (needed > bytes) {
                    throw refused(
                            "the image's disk needs " + mebibytes(needed) + "Mi, but the VM's disk has only "
                                    + mebibytes(bytes)
                                    + "Mi: stop the VM, enlarge its disk with 'vt vms update --disk', and start it",
                            null);
                }
            } catch (DiskException e) {
                throw refused("cannot boot the image: " + e.getMessage() + "; for a new VM, " + e.fix(), e);
            } catch (ToolException e) {
                throw refused(e.getMessage() + "; then create a VM from the new image", e);
            }
        });
    }

    @Override
    public boolean exists(String vmId) {
        return pool.device(vmId).isPresent();
    }

    @Override
    public Path blank(String vmId, long bytes) throws InterruptedException {
        return device(vmId, bytes, disk -> {});
    }

    @Override
    public Path iso(String vmId, Path image) throws InterruptedException {
        Path file = boots.file(vmId + ISO);
        try {
            Files.deleteIfExists(file);
            images.copyIso(image, Files.createFile(file));
            return file;
        } catch (ToolException e) {
            throw refused(e.getMessage() + "; stop the VM, and run 'vt vms update' with --iso or --eject", e);
        } catch (PoolException e) {
            throw failed(e);
        } catch (IOException e) {
            throw new BootException("driver_start_failed", "disk_full", e);
        }
    }

    @Override
    public void deleteIso(String vmId) {
        boots.delete(vmId + ISO);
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
            throw failed(e);
        } catch (ToolException e) {
            throw new BootException("driver_start_failed", "device", e);
        }
    }

    private static BootException failed(PoolException e) {
        return switch (e.problem()) {
            case POOL_LOW_SPACE -> new BootException("driver_start_failed", "disk_full", e);
            case NOT_ON_NODE -> refused(String.valueOf(e.getMessage()), e);
            case BUSY, CANCELLED, PAUSE_LIMIT, DRIVER_ERROR -> new BootException("driver_start_failed", "device", e);
        };
    }

    /** An empty slot below a used one gets a small read-only disk, so that the guest's device names do not shift. */
    @Override
    public List<VmSpec.Disk> dataDisks(String vmId, List<DataDisk> disks) {
        List<VmSpec.Disk> slots = new ArrayList<>();
        Path gap = null;
        for (DataDisk disk : disks) {
            while (slots.size() < disk.slot()) {
                gap = gap == null ? boots.withFiles(vmId + GAP, "EMPTY", new TreeMap<>()) : gap;
                slots.add(new VmSpec.Disk(gap, true, "empty" + (slots.size() + 1), false));
            }
            try {
                VmDevice device = prepare(disk);
                if (device.pool().size(device.id()) < disk.sizeBytes()) {
                    device.pool().grow(device.id(), disk.sizeBytes());
                }
                slots.add(new VmSpec.Disk(device.path(), false, DataDisk.serial(disk.slot()), true));
            } catch (PoolException e) {
                throw failed(e);
            }
        }
        return slots;
    }

    /** Returns the VM's root disk and then its data disks by slot, whether or not they exist. */
    List<VmDevice> locate(PlannedVm vm) {
        return Stream.concat(Stream.of(root(vm.vmId())), vm.dataDisks().stream().map(this::locate))
                .toList();
    }

    /**
     * Like {@link #locate(PlannedVm)}, but first creates the data disks that have never been used.
     *
     * @throws PoolException {@code NOT_ON_NODE} if a data disk that has been used is missing
     */
    List<VmDevice> prepare(PlannedVm vm) {
        return Stream.concat(Stream.of(root(vm.vmId())), vm.dataDisks().stream().map(this::prepare))
                .toList();
    }

    VmDevice root(String vmId) {
        return new VmDevice(vmId, pool);
    }

    VmDevice locate(DataDisk disk) {
        return new VmDevice(
                disk.diskId(), pools.holding(disk.diskId()).orElseGet(() -> pools.namedOrRoot(disk.pool())));
    }

    /** Creates a blank device for a disk that has never been used. */
    VmDevice prepare(DataDisk disk) {
        VmDevice device = locate(disk);
        Pool home = device.pool();
        if (home.device(device.id()).isEmpty()) {
            String degraded = home.facts().degraded();
            if (disk.made() || degraded != null) {
                throw new PoolException(
                        PoolException.Problem.NOT_ON_NODE,
                        "disk " + disk.diskId() + " is missing from pool " + home.name()
                                + (degraded == null
                                        ? ": restore the VM, or stop it and detach the disk"
                                        : ": " + degraded));
            }
            try (StagedDevice staged = home.stage(device.id(), disk.sizeBytes())) {
                staged.commit();
            }
            log.info("disk created disk={} pool={} size_bytes={}", device.id(), home.name(), disk.sizeBytes());
        }
        return device;
    }

    /** Returns the pool of the root disks. */
    Pool pool() {
        return pool;
    }

    /** Deletes the VM's snapshots that are not listed. */
    void keepSnapshots(PlannedVm vm, List<String> kept) {
        for (VmDevice device : locate(vm)) {
            for (String snapshotId : device.pool().snapshots(device.id())) {
                if (!kept.contains(snapshotId)) {
                    device.pool().deleteSnapshot(device.id(), snapshotId);
                }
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
        boots.delete(vmId + GAP);
        deleteIso(vmId);
    }

    /**
     * Deletes the root disk. Data disks outlive their VM.
     *
     * @throws PoolException if a VM is using the disk
     */
    void free(String vmId) {
        pool.delete(vmId);
        made.remove(vmId);
    }

    @Override
    public GuestConfig.Scratch kind() {
        return GuestConfig.Scratch.KEPT;
    }
}
