package dev.vt.runtime;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The specification of a virtual machine.
 *
 * @param id the id of the instance or VM; also the name of its directory
 * @param bootId new at every boot; passed on the kernel command line
 * @param boot how the VM boots
 * @param vcpus 1 or more
 * @param memoryBytes the guest's memory, a hard limit
 * @param cpuWeight share of CPU and disk I/O among the VMs of a node, as a cgroup v2 weight from 1 to 10000
 * @param disks in device order: {@code vda} first
 * @param nics in device order: {@code eth0} first; each further one reduces the maximum number of disks by one
 * @param labels stored with the VM and returned by {@link VmDriver#adopt}
 * @param nested whether the guest may run VMs of its own ({@link Capability#NESTED_VIRTUALIZATION})
 * @param peripherals only with {@link Firmware}; null for a VM that an earlier release started without them
 * @param binds only for a driver with {@link HostVolumes}, which uses them at creation and does not store them
 */
public record VmSpec(
        String id,
        String bootId,
        Boot boot,
        int vcpus,
        long memoryBytes,
        int cpuWeight,
        List<Disk> disks,
        List<Nic> nics,
        Map<String, String> labels,
        boolean nested,
        @Nullable Peripherals peripherals,
        @Nullable VolumeBinds binds) {
    /**
     * The least memory that a hypervisor gives a machine. The kernel is loaded up to 62 MiB, so a guest of 64 MiB cannot
     * boot. The difference fits in the overhead that is reserved for each VM.
     */
    public static final long MIN_MACHINE_MEMORY = 80L << 20;

    public VmSpec {
        disks = List.copyOf(disks);
        nics = List.copyOf(nics);
        labels = Map.copyOf(labels);
    }

    /** Creates the spec of a VM without peripherals. */
    public VmSpec(
            String id,
            String bootId,
            Boot boot,
            int vcpus,
            long memoryBytes,
            int cpuWeight,
            List<Disk> disks,
            List<Nic> nics,
            Map<String, String> labels,
            boolean nested) {
        this(id, bootId, boot, vcpus, memoryBytes, cpuWeight, disks, nics, labels, nested, null, null);
    }

    /** Creates the spec of a VM without nested virtualization. */
    public VmSpec(
            String id,
            String bootId,
            Boot boot,
            int vcpus,
            long memoryBytes,
            int cpuWeight,
            List<Disk> disks,
            List<Nic> nics,
            Map<String, String> labels) {
        this(id, bootId, boot, vcpus, memoryBytes, cpuWeight, disks, nics, labels, false);
    }

    /** Creates the spec of a VM that boots a kernel bundle: every instance, and VMs created from an OCI image. */
    public VmSpec(
            String id,
            String bootId,
            Path kernel,
            int vcpus,
            long memoryBytes,
            int cpuWeight,
            List<Disk> disks,
            List<Nic> nics,
            Map<String, String> labels) {
        this(id, bootId, new Kernel(kernel), vcpus, memoryBytes, cpuWeight, disks, nics, labels);
    }

    /**
     * The kernel bundle's directory, for drivers that boot nothing else.
     *
     * @throws VmDriverException {@code UNSUPPORTED} if the VM boots by firmware
     */
    public Path kernel() {
        return switch (boot) {
            case Kernel kernel -> kernel.bundle();
            case Firmware firmware ->
                throw new VmDriverException(
                        VmDriverException.Kind.UNSUPPORTED,
                        Capability.FIRMWARE_BOOT.word(),
                        "this machine boots kernel bundles, not " + firmware,
                        null);
        };
    }

    public VmSpec withDisks(List<Disk> others) {
        return new VmSpec(
                id, bootId, boot, vcpus, memoryBytes, cpuWeight, others, nics, labels, nested, peripherals, binds);
    }

    public VmSpec withPeripherals(@Nullable Peripherals others) {
        return new VmSpec(id, bootId, boot, vcpus, memoryBytes, cpuWeight, disks, nics, labels, nested, others, binds);
    }

    public VmSpec withBinds(@Nullable VolumeBinds others) {
        return new VmSpec(
                id, bootId, boot, vcpus, memoryBytes, cpuWeight, disks, nics, labels, nested, peripherals, others);
    }

    /**
     * A display, a tablet, a CD-ROM drive and a port for the QEMU guest agent.
     *
     * @param iso the medium that is in the drive at the start; null for none
     */
    public record Peripherals(@Nullable Path iso) {}

    /** The boot method of a VM. */
    public sealed interface Boot {}

    /**
     * Direct boot of a kernel bundle.
     *
     * @param bundle directory of {@code vmlinux}, {@code initramfs.cpio.zst} and {@code bundle.json}
     */
    public record Kernel(Path bundle) implements Boot {}

    /**
     * Firmware that starts the boot loader on the first disk ({@link Capability#FIRMWARE_BOOT}). Such a guest does not
     * run vt's init, so nothing responds on its control channel unless the image provides it.
     */
    public enum Firmware implements Boot {
        BIOS,
        UEFI
    }

    /**
     * A disk of a VM.
     *
     * @param format the format of the backing file; the guest sees plain blocks
     * @param serial the serial number that the guest sees, at most 20 characters
     * @param exclusive whether the VM must lock the file with flock(2) to start; the lock lasts as long as its process
     * @param emptyBytes the size of the second disk if it is a disposable, initially empty ext4, otherwise 0. A driver
     *     may replace such a file with the empty disk that its base snapshot has mounted.
     * @param hostMount where the host mounts the disk for a driver with {@link HostVolumes}. Setting it asserts that no
     *     VM has written the disk. Null for every other disk.
     */
    public record Disk(
            Path path,
            Format format,
            boolean readOnly,
            @Nullable String serial,
            boolean exclusive,
            long emptyBytes,
            @Nullable HostMount hostMount) {
        public Disk(
                Path path,
                Format format,
                boolean readOnly,
                @Nullable String serial,
                boolean exclusive,
                long emptyBytes) {
            this(path, format, readOnly, serial, exclusive, emptyBytes, null);
        }

        public Disk(Path path, Format format, boolean readOnly, @Nullable String serial, boolean exclusive) {
            this(path, format, readOnly, serial, exclusive, 0);
        }

        public Disk(Path path, boolean readOnly, @Nullable String serial, boolean exclusive) {
            this(path, Format.RAW, readOnly, serial, exclusive);
        }
    }

    /**
     * The mount of a volume in a container.
     *
     * @param path absolute and normalized
     * @param fsUuid the UUID that the disk's ext4 must have
     */
    public record HostMount(String path, String fsUuid) {}

    public enum Format {
        /** A file or a block device; supported by every driver. */
        RAW,
        /** Only with {@link Firmware}, and never with a backing file. */
        QCOW2
    }

    /**
     * A network interface of a VM.
     *
     * @param tap an existing device of the driver's kind: a tap that the VM's user may open, or the veth end to move
     *     into the container
     */
    public record Nic(String tap, String mac, int mtu) {}
}
