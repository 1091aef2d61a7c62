package dev.vt.agent.instance;

import dev.vt.agent.actor.Timeline;
import dev.vt.agent.log.LogStore;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.images.rootfs.RootFilesystem;
import dev.vt.kernel.IdSource;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDrivers;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.GuestConfig;
import dev.vt.runtime.channel.SecretsUnavailableException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * What an instance needs from its node. Every part may be called from any thread.
 *
 * @param nodeId this node
 * @param hostBootId this boot of the host
 * @param epoch when this agent started, in ms since 1970; tells guests which host process they talk to
 */
public record NodeServices(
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
        Probe probe,
        LogStore logs,
        Outbox outbox,
        InstanceStore store,
        Timeline timeline,
        RandomGenerator random,
        IdSource ids,
        String nodeId,
        String hostBootId,
        long epoch) {

    /** The same node for VMs that people own: their disks stay, and what becomes of them is told in another way. */
    public NodeServices forVms(Scratch disks, Outbox statuses, InstanceStore runs) {
        return new NodeServices(
                drivers,
                images,
                secrets,
                disks,
                volumes,
                network,
                memory,
                snapshots,
                standbys,
                kernels,
                probe,
                logs,
                statuses,
                runs,
                timeline,
                random,
                ids,
                nodeId,
                hostBootId,
                epoch);
    }

    /** The driver of an instance's VM, or the one to make it with. */
    VmDriver driver(String instanceId, @Nullable WorkloadSpec workload) {
        return drivers.of(
                instanceId,
                Optional.ofNullable(workload).map(WorkloadSpec::boot).map(WorkloadSpec.Boot::driver));
    }

    /** Root file systems by digest. */
    public interface Images {
        /** What is made of the image stays on this node until {@link #unpin}. */
        void pin(String instanceId, WorkloadSpec.Image image);

        /**
         * Blocks while the image is pulled and built.
         *
         * @throws BootException with the reason of runtime.md §4
         */
        RootFilesystem rootfs(String instanceId, String orgId, WorkloadSpec.Image image) throws InterruptedException;

        void unpin(String instanceId);
    }

    /** Secrets files by version (secrets.md §5). */
    public interface Secrets {
        /** Makes sure that the version is on this node. */
        void prepare(String instanceId, String versionId) throws SecretsUnavailableException, InterruptedException;

        /** The instance uses a version that may be here from before. Never asks a server. */
        void adopted(String instanceId, String versionId);

        /** A copy of the canonical file, to be wiped by whoever uses it. */
        byte[] read(String instanceId, String versionId) throws SecretsUnavailableException;

        /** The instance uses no version any more; one that nobody uses is wiped. */
        void release(String instanceId);
    }

    /** Scratch disks: empty, sparse, gone with the boot (RT34). Those of VMs that people own are kept. */
    public interface Scratch {
        /** @throws BootException if there is none */
        Path create(String instanceId, long bytes) throws InterruptedException;

        /**
         * The disk that an image holds, to be booted and kept.
         *
         * @param image its root file system
         * @throws BootException if it holds none, or one that is larger
         */
        default Path fromImage(String instanceId, long bytes, Path image) throws InterruptedException {
            throw new BootException("driver_start_failed", "spec_invalid", null);
        }

        /**
         * A small disk that a guest only reads, gone with the boot.
         *
         * @param label of its file system, in capitals
         * @param files by name
         * @throws BootException if there is none
         */
        default Path withFiles(String instanceId, String label, SortedMap<String, byte[]> files) {
            throw new BootException("driver_start_failed", "spec_invalid", null);
        }

        /** The boot is over. */
        void delete(String instanceId);

        /** What the guest makes of it. */
        default GuestConfig.Scratch kind() {
            return GuestConfig.Scratch.DISK;
        }
    }

    /** Volumes, each attached to one instance at a time (storage.md §3). */
    public interface Volumes {
        /**
         * Claims volumes for an instance, growing those that shall be larger.
         *
         * @return their devices, in the order of the mounts
         * @throws BootException {@code volume_attach_failed} with {@code not_on_node}, {@code busy} or {@code fs_mismatch}; those before it stay
         *     claimed
         */
        List<Path> attach(String instanceId, List<WorkloadSpec.Mount> mounts) throws InterruptedException;

        /** Its guest runs with all of them. */
        void started(String instanceId);

        /** Its guest was told to stop. */
        void stopping(String instanceId);

        /** Its VM is proven gone; fine if it had none. */
        void release(String instanceId);
    }

    /** The host's side of a VM's network (network.md §3). */
    public interface Network {
        /**
         * Makes the devices of a VM; no packet passes {@code eth0} before {@link #open}.
         *
         * @param device the kind that the driver takes
         * @param owner the uid that opens a tap; empty: the driver needs no device at all
         * @return {@code eth0} first; none if the driver has no network device
         */
        List<VmSpec.Nic> attach(
                String instanceId, WorkloadSpec.Network network, VmDriver.NetworkDevice device, OptionalInt owner);

        /**
         * Lets packets pass, those of this instance only.
         *
         * @throws BootException if the guard could not be set: the VM must not run
         */
        void open(String instanceId, WorkloadSpec.Network network);

        /**
         * What a standby VM has until it becomes an instance's: a device that no packet passes.
         *
         * @param owner as in {@link #attach}
         */
        List<VmSpec.Nic> standBy(String standbyId, OptionalInt owner);

        /** As {@link #attach} and {@link #open}, with the device that a standby VM has open. */
        List<VmSpec.Nic> takeOver(String standbyId, String instanceId, WorkloadSpec.Network network);

        void detach(String instanceId);
    }

    /** Kernel bundles on this node. */
    public interface Kernels {
        /** @param name absent: the node's default */
        Path bundle(Optional<String> name);

        /** A guest took its configuration, or {@code failed} before that in a way that may be the bundle's fault (RT18). */
        default void booted(Path bundle, boolean failed) {}
    }

    /** One health probe; blocks for at most the check's timeout. */
    public interface Probe {
        /** Results for a port that the workload has bound to loopback only. */
        String IPV4_LOOPBACK = "ipv4_loopback";

        String IPV6_LOOPBACK = "ipv6_loopback";

        /** @return why not healthy, a detail of runtime.md §4; empty if healthy */
        Optional<String> check(WorkloadSpec spec, WorkloadSpec.Health health, Optional<GuestChannel> channel)
                throws InterruptedException;
    }

    /** Takes statuses to servers; resends until one acknowledged. */
    public interface Outbox {
        /** @param onAcknowledged called once when a server has stored this status or a newer one of the instance */
        void report(InstanceReport report, Runnable onAcknowledged);
    }
}
