package dev.vt.agent.boot;

import dev.vt.api.node.DataDisk;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.images.rootfs.RootFilesystem;
import dev.vt.runtime.HostVolumes;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDrivers;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.GuestConfig;
import dev.vt.runtime.channel.SecretsUnavailableException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The node's resources that a boot uses to build a VM. All of them are thread-safe. Other packages implement the nested
 * interfaces.
 *
 * @param epoch when this agent started, in milliseconds since 1970; identifies the agent process to guests
 */
public record BootResources(
        VmDrivers drivers,
        Images images,
        Secrets secrets,
        Scratch scratch,
        Volumes volumes,
        Network network,
        MemoryBudget memory,
        SnapshotStarts snapshots,
        StandbyVms standbys,
        Kernels kernels,
        StartGate gate,
        long epoch) {

    /** Returns a copy that takes writable disks from another source. */
    public BootResources withScratch(Scratch disks) {
        return new BootResources(
                drivers, images, secrets, disks, volumes, network, memory, snapshots, standbys, kernels, gate, epoch);
    }

    /** Returns the driver that owns an instance's VM, or the one to create it with. */
    public VmDriver driver(String instanceId, @Nullable WorkloadSpec workload) {
        return drivers.of(
                instanceId,
                Optional.ofNullable(workload).map(WorkloadSpec::boot).map(WorkloadSpec.Boot::driver));
    }

    /** Decides whether guest code may run. */
    public interface StartGate {
        /**
         * Called before a boot, and again once the VM's process exists and before its guest runs.
         *
         * @throws BootException if the guest must not run now
         */
        void admit(String instanceId) throws InterruptedException;
    }

    /** Provides root file systems by image digest. */
    public interface Images {
        /** Retains the image in the cache until {@link #unpin}. */
        void pin(String instanceId, WorkloadSpec.Image image);

        /**
         * Returns the root file system, blocking while the image is pulled and converted.
         *
         * @throws BootException with the reason code to report
         */
        RootFilesystem rootfs(String instanceId, String orgId, WorkloadSpec.Image image) throws InterruptedException;

        void unpin(String instanceId);
    }

    /** Provides secrets files by version. */
    public interface Secrets {
        /** Fetches the version unless it is already on this node. */
        void prepare(String instanceId, String versionId) throws SecretsUnavailableException, InterruptedException;

        /** Records that the instance uses a version, and loads it if a local copy exists. Never contacts a server. */
        void adopted(String instanceId, String versionId);

        /** Returns a copy of the canonical file. The caller must wipe it. */
        byte[] read(String instanceId, String versionId) throws SecretsUnavailableException;

        /** Releases the instance's version, which is wiped once no instance uses it. */
        void release(String instanceId);
    }

    /**
     * Provides writable disks. An instance's disk is empty, sparse and deleted after the boot; a standalone VM's disk
     * persists.
     */
    public interface Scratch {
        /** @throws BootException if the disk cannot be created */
        Path create(String instanceId, long bytes) throws InterruptedException;

        /**
         * Returns a persistent boot disk, initialized from the disk contained in an image.
         *
         * @param image the image's root file system
         * @throws BootException if the image contains no disk that the firmware boots, or one larger than {@code bytes}
         */
        default Path fromImage(String instanceId, long bytes, Path image, String firmware) throws InterruptedException {
            throw new BootException("driver_start_failed", "spec_invalid", null);
        }

        /** Returns whether the persistent disk exists, so that its image is not needed. */
        default boolean exists(String instanceId) {
            return false;
        }

        /** Returns a persistent boot disk that starts as zeros. */
        default Path blank(String instanceId, long bytes) throws InterruptedException {
            throw new BootException("driver_start_failed", "spec_invalid", null);
        }

        /**
         * Extracts the ISO that an image contains, to a file that is deleted after the boot.
         *
         * @param image the image's root file system
         * @throws BootException if the image contains no ISO
         */
        default Path iso(String instanceId, Path image) throws InterruptedException {
            throw new BootException("driver_start_failed", "spec_invalid", null);
        }

        default void deleteIso(String instanceId) {}

        /**
         * Creates a small read-only disk in memory that is deleted after the boot.
         *
         * @param label the file system label, in upper case
         * @param files contents by name
         * @throws BootException if the disk cannot be created
         */
        default Path withFiles(String instanceId, String label, SortedMap<String, byte[]> files) {
            throw new BootException("driver_start_failed", "spec_invalid", null);
        }

        /**
         * Returns the data disks of a standalone VM in device order, first creating or growing them if necessary.
         *
         * @throws BootException if a disk is missing or cannot be created
         */
        default List<VmSpec.Disk> dataDisks(String instanceId, List<DataDisk> disks) {
            return List.of();
        }

        /** Deletes the disks that last for one boot. */
        void delete(String instanceId);

        /** Returns how the guest treats the disk. */
        default GuestConfig.Scratch kind() {
            return GuestConfig.Scratch.DISK;
        }
    }

    /** Attaches volumes, each to one instance at a time. */
    public interface Volumes {
        /**
         * Claims volumes for an instance, first growing those that have been resized.
         *
         * @param host present if the host will mount them. The call then blocks while a volume that a VM could have
         *     written is converted.
         * @param converting called before the call waits for a conversion
         * @return their devices, in the order of the mounts
         * @throws BootException {@code volume_attach_failed} with {@code not_on_node}, {@code busy} or
         *     {@code fs_mismatch}, or {@code volume_conversion_failed} with a message; volumes claimed earlier stay claimed
         */
        List<Path> attach(
                String instanceId, List<WorkloadSpec.Mount> mounts, Optional<HostVolumes> host, Runnable converting)
                throws InterruptedException;

        /** Returns the instances of an environment on this node that have an open channel. */
        default Map<WorkloadSpec, GuestChannel> guestsOf(String envId) {
            return Map.of();
        }

        /** Marks the instance's volumes as in use. */
        void started(String instanceId);

        /** Marks the instance's volumes as detaching. */
        void stopping(String instanceId);

        /** Releases the instance's volumes, if any. Call only when its VM is confirmed to have exited. */
        void release(String instanceId);
    }

    /** Manages the host side of a VM's network. */
    public interface Network {
        /**
         * Creates a VM's network devices. {@code eth0} passes no packets until {@link #open}.
         *
         * @param device the kind of device that the driver uses
         * @param owner the uid that opens the tap; empty if the driver needs no device
         * @return the interfaces, {@code eth0} first; empty if the driver needs no device
         */
        List<VmSpec.Nic> attach(
                String instanceId, WorkloadSpec.Network network, VmDriver.NetworkDevice device, OptionalInt owner);

        /**
         * Enables traffic, restricted to this instance's addresses.
         *
         * @throws BootException if the anti-spoofing rules could not be installed; the VM must not run
         */
        void open(String instanceId, WorkloadSpec.Network network);

        /** Takes responsibility for the devices of a VM that is already running, if it has any. */
        default void adopt(String instanceId, WorkloadSpec.Network network) {}

        /**
         * Creates a disabled device for a standby VM.
         *
         * @param owner see {@link #attach}
         */
        List<VmSpec.Nic> standBy(String standbyId, OptionalInt owner);

        /** Like {@link #attach} and {@link #open}, but reuses the device of a standby VM. */
        List<VmSpec.Nic> takeOver(String standbyId, String instanceId, WorkloadSpec.Network network);

        void detach(String instanceId);
    }

    /** Provides the kernel bundles on this node. */
    public interface Kernels {
        /** @param name the bundle's name; if absent, the node's default */
        Path bundle(Optional<String> name);

        /**
         * Records a boot result: the guest accepted its configuration, or {@code failed} earlier in a way that the
         * bundle may have caused.
         */
        default void booted(Path bundle, boolean failed) {}
    }
}
